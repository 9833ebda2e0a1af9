use super::*;
use crate::controls::intent::{Intent, UndoDirection};
use crate::controls::preset::Preset;
use crate::controls::stage::{KeyChange, KeyLoad, StageChange};
use crate::plan::link::Link;
use partitura_engine::base::SECOND;
use partitura_engine::setup::Setting;

fn wait(playback: &mut Playback, seconds: u64) {
    playback.execute(Intent::GoTo(playback.moment() + seconds * SECOND));
    while playback.seek().is_some() {
        playback.frame(0, || true);
    }
}

fn press(playback: &mut Playback, intent: Intent) {
    playback.execute(intent);
    wait(playback, 3);
}

fn stored(playback: &Playback, mut before: StoredTabs) -> StoredTabs {
    playback.store_tabs(&mut before);
    serde_json::from_str(&serde_json::to_string(&before).unwrap()).unwrap()
}

/// Opens a link as the page does.
fn open(fragment: &str, stored: StoredTabs) -> Playback {
    let (link, problems) = Link::parse(fragment);
    assert_eq!(problems, []);
    if let Some(tab) = link.bare_tab() {
        return Playback::of_tab(tab, stored, false);
    }
    let run = Run::open(link.plan(link.lesson())).unwrap();
    let mut playback = Playback::at(run, None, link.at_us).with_tabs(stored, false);
    playback.open_stage(link.stage.unwrap_or_default());
    wait(&mut playback, 0);
    playback
}

fn first_key(playback: &Playback) -> String {
    KeyLoad::new(playback.run().focus()).unwrap().named.swap_remove(0).name
}

fn rename(name: &str) -> Intent {
    Intent::Adjust(StageChange::Key(0, KeyChange::Rename(name.to_owned())))
}

#[test]
fn a_tab_keeps_its_run_its_moment_and_its_undo_while_another_is_open() {
    let mut playback = Playback::of_tab(StageTab::Keys, StoredTabs::default(), false);
    press(&mut playback, Intent::Try(Preset::HotKey));
    let link = playback.link();

    let changed = playback.execute(Intent::OpenTab(StageTab::Failover)).changed;
    assert!(changed.run && changed.tab);
    assert_eq!(
        (
            playback.run().plan().changes(),
            playback.next_change(UndoDirection::Undo)
        ),
        (0, None)
    );
    press(&mut playback, Intent::Try(Preset::CrashLeader));

    playback.execute(Intent::OpenTab(StageTab::Keys));
    assert_eq!(playback.link(), link);
    assert_eq!(playback.next_change(UndoDirection::Undo), Some("“Make a key hot”"));
}

#[test]
fn the_tabs_outlast_a_reload_and_a_lack_of_memory() {
    let mut playback = Playback::of_tab(StageTab::Keys, StoredTabs::default(), false);
    let mut plans = Vec::new();
    let fewer = Intent::Adjust(StageChange::Set(Setting::PARTITIONS, "2".to_owned()));
    for intent in [Intent::Try(Preset::HotKey), fewer, Intent::Try(Preset::AddConsumer)] {
        plans.push(playback.run().plan().clone());
        press(&mut playback, intent);
    }
    let keys = playback.link();
    playback.execute(Intent::OpenTab(StageTab::Retries));
    press(&mut playback, Intent::Try(Preset::PoisonPill));

    let address = playback.link().to_fragment().unwrap();
    let reloaded = open(&address, stored(&playback, StoredTabs::default()));
    playback.drop_waiting_tabs();
    for mut playback in [reloaded, playback] {
        assert_eq!(playback.next_change(UndoDirection::Undo), Some("“Send a poison pill”"));
        playback.execute(Intent::OpenTab(StageTab::Keys));
        assert_eq!(playback.link(), keys);
        for plan in plans.iter().rev() {
            playback.execute(Intent::Revert(UndoDirection::Undo));
            assert_eq!(playback.run().plan(), plan);
        }
    }
}

#[test]
fn only_a_tab_that_is_unchanged_takes_the_newest_names() {
    let mut playback = Playback::of_tab(StageTab::Keys, StoredTabs::default(), false);
    press(&mut playback, rename("puma"));
    playback.execute(Intent::OpenTab(StageTab::Retries));
    playback.execute(Intent::OpenTab(StageTab::Failover));
    press(&mut playback, Intent::Try(Preset::CrashLeader));
    playback.execute(Intent::OpenTab(StageTab::Keys));
    press(&mut playback, rename("nike"));

    for (tab, name) in [(StageTab::Failover, "puma"), (StageTab::Retries, "nike")] {
        playback.execute(Intent::OpenTab(tab));
        assert_eq!(first_key(&playback), name, "{tab:?}");
    }
    let later = stored(&playback, StoredTabs::default());
    assert_eq!(first_key(&Playback::of_tab(StageTab::Consumers, later, false)), "nike");
}

#[test]
fn a_link_stays_across_the_tabs_and_overwrites_none() {
    let mut own = Playback::of_tab(StageTab::Keys, StoredTabs::default(), false);
    press(&mut own, rename("puma"));
    let before = stored(&own, StoredTabs::default());

    for link in [
        "stage;rate=4",
        "stage-keys;rate=4;tab=keys",
        "stage-retries;own.keys=puma,lamp,pen,mug;tab=keys",
        "salting",
    ] {
        let mut guest = open(&format!("v1;scenario={link};at=5"), before.clone());
        press(&mut guest, Intent::Try(Preset::AddConsumer));
        let plan = guest.run().plan().clone();
        guest.execute(Intent::OpenTab(StageTab::Failover));
        assert!(guest.is_guest() && *guest.run().plan() == plan, "{link}");
        assert_eq!(stored(&guest, before.clone()), before, "{link}");
    }
    assert_eq!(first_key(&open(&StageTab::Keys.link(), before)), "puma");
}

#[test]
fn only_a_link_that_says_nothing_about_its_run_opens_todays_tab() {
    let tab = |rest: &str| Link::parse(&format!("v1;scenario=stage{rest}")).0.bare_tab();
    assert_eq!(tab(";room=flow"), Some(StageTab::Keys));
    assert_eq!(tab(";tab=consumers;present=on"), Some(StageTab::Consumers));
    for rest in [";at=3", ";rate=4", ";seed=9", ";@5=crash:b1", ";fixes=5"] {
        assert_eq!(tab(rest), None, "{rest}");
    }
}

#[test]
fn a_stored_tab_that_cannot_be_played_opens_as_a_new_one() {
    for link in [
        "",
        "v1;scenario=salting;at=3",
        "v1;scenario=stage-keys;partitions=0;at=x",
    ] {
        let json = format!(r#"{{"names":{{"topic":"a b"}},"tabs":{{"keys":{{"link":"{link}","undo":[]}}}}}}"#);
        let playback = Playback::of_tab(StageTab::Keys, serde_json::from_str(&json).unwrap(), false);
        assert_eq!(
            (&*playback.run().scenario().id, playback.run().plan().changes()),
            ("stage-keys", 0)
        );
    }
}

#[test]
fn the_stored_sample_opens_with_its_runs_its_undo_and_its_names() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/compat/0.3.0/stage.json");
    let sample: StoredTabs = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let mut playback = Playback::of_tab(StageTab::Keys, sample, false);
    for (tab, seconds, actions, changes) in [
        (StageTab::Keys, 10, 2, 3),
        (StageTab::Consumers, 25, 6, 2),
        (StageTab::Retries, 4, 0, 0),
    ] {
        press(&mut playback, Intent::OpenTab(tab));
        let run = playback.run();
        assert_eq!(
            (&*first_key(&playback), &*run.focus().topic().name),
            ("nike ad", "clicks")
        );
        let found = (
            run.now() / SECOND - 3,
            run.plan().actions.len(),
            playback.earlier_runs().len(),
        );
        assert_eq!(found, (seconds, actions, changes), "{tab:?}");
    }
}
