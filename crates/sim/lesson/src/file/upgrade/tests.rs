use super::Upgrade;
use crate::challenge::CHALLENGES;
use crate::{BUILT_IN, Draft, Scenario};

const HEAD: &str = "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 30\n";
const STEP: &str = "[[step]]\nat = 1\ntitle = 'X'\ntext = 'X.'\n";
const TWO_TOPICS: &str = "[[topic]]\nname = 'a'\n[[topic]]\nname = 'b'\n";

fn parse(rest: &str) -> Scenario {
    Scenario::parse(&format!("{HEAD}{rest}")).unwrap()
}

/// Returns the file as the editor has it, without `HEAD`. The editor's file must need no further edit, and give the
/// same run as the older one.
fn edited(rest: &str) -> String {
    let file = Draft::open(&format!("{HEAD}{rest}")).unwrap().to_string();
    assert_eq!(Upgrade::of_file(&file).edits.len(), 0, "{file}");
    assert_eq!(Scenario::parse(&file).unwrap().setup, parse(rest).setup);
    file.replace(HEAD, "")
}

fn left_out(rest: &str) -> Vec<String> {
    parse(rest).left_out.iter().map(ToString::to_string).collect()
}

#[test]
fn a_file_in_todays_form_gets_no_edit() {
    for (id, file) in BUILT_IN.iter().chain(&CHALLENGES) {
        assert_eq!(Upgrade::of_file(file).edits.len(), 0, "{id}");
    }
    let own_words = format!("{HEAD}[terms]\nview = 'queue'\ndraw = 'zookeeper'\n");
    assert_eq!(Upgrade::of_file(&own_words).edits.len(), 0);
}

#[test]
fn a_view_among_the_highlights_becomes_the_view_of_the_step() {
    let old = format!(
        "view = 'score'\n{STEP}highlight = ['broker 1', 'view log', {{ target = 'view flow' }}]\n\
         {STEP}highlight = ['room queue']\n{STEP}view = 'retries'\nhighlight = ['view log']\n{STEP}"
    );
    let lesson = parse(&old);
    let views = [0, 1, 2, 3].map(|step| lesson.view_of(step).unwrap());
    assert_eq!(views, ["log", "flow", "flow", "brokers"]);
    assert_eq!(lesson.steps[0].highlight.len(), 1);
    assert_eq!(lesson.left_out, []);

    let draft = Draft::open(&format!("{HEAD}{}", edited(&old))).unwrap();
    assert_eq!([0, 1, 2, 3].map(|step| draft.step_view(step)), views);
    assert_eq!([0, 1].map(|step| draft.marks(step).len()), [1, 0]);
}

#[test]
fn a_clip_ends_at_its_rest() {
    let old = format!(
        "{STEP}run = 20 # long\nrest = 9.5\nfast = [[2, 3], [8, 12]]\nskip = [[13, 14]]\nhighlight = [\n  \
         {{ target = 'broker 1', from = 10 }},\n  {{ target = 'broker 2', from = 9.5, until = 11 }},\n]\n"
    );
    let step = parse(&old).steps.remove(0);
    assert_eq!(step.run_us, Some(8_500_000));
    assert_eq!(step.fast, [2_000_000..3_000_000, 8_000_000..9_500_000]);
    assert_eq!(step.skips, []);
    let shown: Vec<_> = step.highlight.iter().map(|one| one.during.clone()).collect();
    assert_eq!((shown.len(), &shown[0]), (1, &(9_499_999..u64::MAX)));

    let new = edited(&old);
    assert!(
        new.contains("run = 8.5") && new.contains("# long") && !new.contains("rest"),
        "{new}"
    );
}

#[test]
fn a_renamed_setting_keeps_its_value_however_it_is_written() {
    for old in [
        "[settings]\njoin.check.partitions = false\n",
        "[settings.join.check]\npartitions = false\n",
        "settings = { group.id = 'g', 'g/join.check.partitions' = false }\n",
        "[[group]]\nname = 'g'\n'join.check.partitions' = false\n",
    ] {
        assert!(!parse(old).setup.groups[0].application.stream.uses_library, "{old}");
        assert!(edited(old).contains("kafka.streams"), "{old}");
    }
}

#[test]
fn the_lateness_of_a_group_goes_to_the_first_topic_that_it_reads() {
    let group = |name: &str, more: &str| format!("[[group]]\nname = '{name}'\ngroup.topics = 'b'\n{more}\n");
    let percents = |old: &str| {
        edited(old);
        let topics = parse(old).setup.topics;
        [0, 1].map(|topic| topics[topic].workload.late_percent)
    };
    let g = group("g", "late.percent = 20");
    assert_eq!(percents(&format!("{TWO_TOPICS}{g}")), [0, 20]);

    let in_settings = "[settings]\n'g/late.percent' = 5\n'h/late.percent' = 7\n";
    let groups = format!("[[group]]\nname = 'g'\n{}", group("h", ""));
    assert_eq!(percents(&format!("{in_settings}{TWO_TOPICS}{groups}")), [5, 7]);

    // The name that is last in the alphabet counts, and a topic comes before a group of the same name.
    let h = group("h", "late.percent = 30");
    assert_eq!(percents(&format!("{TWO_TOPICS}late.percent = 1\n{h}{g}")), [0, 30]);
    assert_eq!(
        percents(&format!("{TWO_TOPICS}{}", group("a", "late.percent = 9"))),
        [9, 0]
    );
}

#[test]
fn a_variant_and_a_control_may_name_older_settings() {
    let old = format!(
        "{TWO_TOPICS}[[group]]\nname = 'g'\ngroup.topics = 'b'\n\
         {STEP}run = 1\ncontrol = {{ name = 'Late', choice = [10, 20], do = 'g/late.percent:{{}}' }}\n\
         [[variant]]\ntitle = 'X'\ntext = 'X.'\nset = {{ 'g/late.percent' = 40 }}\n"
    );
    assert_eq!(parse(&old).variants[0].setup.topics[1].workload.late_percent, 40);
    assert!(edited(&old).contains("b/late.percent:{}"));
}

#[test]
fn a_reference_to_a_merged_lesson_follows_it() {
    let step = parse(&format!("{STEP}see_also = 'sqs'\n")).steps.remove(0);
    assert_eq!(step.see_also.unwrap().id, "sqs-and-pulsar");
}

#[test]
fn what_no_longer_exists_is_left_out_with_a_notice() {
    let old = format!(
        "[settings]\nqueue.workers = 3 # three\nrate = 7\n\
         [script]\nactions = [{{ at = 1, do = 'crash:w2' }}, {{ at = 2, do = 'crash:b2' }}]\n\
         {STEP}run = 2\ndraw = ['zookeeper', 'lag']\n\
         expect = [{{ observe = 'queue_ready', equals = 0 }}, {{ observe = 'lost', equals = 0 }}]\n\
         [step.ask]\nquestion = 'How many?'\nnumber = {{ observe = 'queue_deleted' }}\nunit = 'jobs'\nwhy = 'X.'\n"
    );
    let queue = "is left out: SQS (sqs.queue) has replaced the plain work queue";
    let expected = [
        format!("7:17: the setting \"queue.workers\" {queue}"),
        format!("10:12: the action \"crash:w2\" {queue}"),
        "16:9: the detail \"zookeeper\" is left out: ZooKeeper is no longer drawn".to_owned(),
        format!("17:11: the checkpoint with \"queue_ready\" {queue}"),
        format!("18:1: the question with \"queue_deleted\" {queue}"),
    ];
    assert_eq!(left_out(&old), expected);

    let lesson = parse(&old);
    let step = &lesson.steps[0];
    assert_eq!((lesson.setup.commands.len(), step.checkpoints.len()), (1, 1));
    assert_eq!((step.details.to_string(), &step.ask), ("lag".to_owned(), &None));

    let new = edited(&old);
    assert!(new.contains("# three") && left_out(&new).is_empty(), "{new}");
    let mut draft = Draft::open(&format!("{HEAD}{old}")).unwrap();
    let notice = draft.take_upgrade_notice().unwrap();
    assert_eq!(notice.matches(". Line ").count(), expected.len());
    assert!(notice.contains("Line 16: the detail \"zookeeper\""), "{notice}");
    assert_eq!(draft.take_upgrade_notice(), None);
}

#[test]
fn a_mistake_in_an_older_file_is_reported_where_it_is() {
    let old = format!(
        "{HEAD}[settings]\nqueue.workers = 3\njoin.check.partitions = 'maybe'\n\
         {STEP}run = 2\nrest = 7\nhighlight = ['view log', 'broker x']\n"
    );
    let errors = Scenario::parse(&old).unwrap_err();
    let positions: Vec<_> = errors.iter().map(|error| (error.line, error.column)).collect();
    assert_eq!(positions, [(8, 25), (14, 1), (15, 26)], "{errors}");
}

#[test]
fn a_design_is_refused_rather_than_marked_without_one_of_its_settings() {
    let challenge = Scenario::built_in(CHALLENGES[0].0).unwrap();
    let design = format!("challenge = '{}'\n[settings]\nqueue.workers = 3\n", challenge.id);
    let error = challenge.read_design(&design).unwrap_err().to_string();
    assert!(error.starts_with("3:17: the setting \"queue.workers\""), "{error}");
}
