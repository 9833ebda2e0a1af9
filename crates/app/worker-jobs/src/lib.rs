//! Jobs that run simulations without drawing them. The page sends the jobs to its Web Worker, which has no lesson
//! files of its own.

use partitura_engine::base::{Micros, SECOND};
use partitura_engine::sim::Selection;
use partitura_exam::{DesignMarks, MockRuns, MockSubmission};
use partitura_import::{Cluster, Report};
use partitura_judge::{Design, Examiner, Objection, TestOutcome, TestRun};
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::{Revision, Scenario, ScenarioErrors, Solution};
use partitura_run::controls::stage::{FixTable, compare_fixes};
use partitura_run::derived::metric_change::MetricChange;
use partitura_run::headless::export::{Export, ExportFormat};
use partitura_run::plan::link::{Link, Origin};
use partitura_run::{Plan, Run};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The maximum size of an exported file. A browser may fail with a larger one.
const MAX_EXPORT_BYTES: usize = 1_000_000_000;
/// The number of export chunks in one reply. Low enough that the progress updates often and a reply stays small.
const PIECES_IN_A_REPLY: usize = 50;

/// A task for the Web Worker. Each job gets one reply.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Job {
    /// Runs the checks of `partitura check` on the text of a lesson file. The reply is [`JobReply::Mistakes`].
    CheckLesson(String),
    /// Finds the number that the first step of a lesson's file asks for. The reply is [`JobReply::Number`].
    AnswerQuestion(String),
    /// Finds the metrics that change during the first step of a lesson file. The reply is [`JobReply::Changes`].
    FindChanges(String),
    /// Starts to write a run as a file. The reply is the first [`JobReply::Piece`].
    StartExport(ExportJob),
    /// Continues the running export. The reply is the next [`JobReply::Piece`], or [`JobReply::ExportEnd`].
    ContinueExport,
    /// Reads the output of `kafka-topics --describe`. The reply is [`JobReply::Report`].
    Import(Vec<u8>),
    /// Recreates the named topic of such an output in the simulator. The reply is [`JobReply::Link`].
    OpenTopic(Vec<u8>, String),
    /// Plays a design in one fault scenario of its challenge. The reply is [`JobReply::Outcome`].
    Examine(SentDesign, TestRun),
    /// Finds the objections to a design. The reply is [`JobReply::Objections`].
    FindRisks(SentDesign),
    /// Plays a lesson file to find the answers to its questions. The reply is [`JobReply::Solutions`].
    Solve(String),
    /// Grades a design, given the id and the revision of its challenge, and the text of its file. The reply is
    /// [`JobReply::Marks`].
    Mark(String, u32, String),
    /// Plays the designs of a mock interview, and its follow-ups. The reply is [`JobReply::MockRuns`].
    FollowUp(MockSubmission),
    /// Plays each fix for the hot key of a run. The reply is [`JobReply::Fixes`].
    CompareFixes(SentRun),
    /// Does the same for a calm stage, only so that the browser compiles the engine.
    WarmUp,
}

/// The result of a [`Job`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum JobReply {
    /// Line, column and message of each mistake. Lines and columns count from 1.
    Mistakes(Vec<(usize, usize, String)>),
    /// The correct answer to a lesson's numeric question.
    Number(u64),
    /// The metrics that change during a lesson step, the most notable first.
    Changes(Vec<MetricChange>),
    /// The next lines of an exported file, which may be none.
    Piece {
        /// The exported text, always in whole lines.
        text: String,
        /// The fraction of the run that has been exported, from 0 to 1.
        progress: f64,
    },
    /// The export is complete.
    ExportEnd,
    /// The state of an imported cluster.
    Report(Report),
    /// The URL fragment of a run, without `#`.
    Link(String),
    /// The result of playing a design in one fault scenario.
    Outcome(TestOutcome),
    /// The objections that an interviewer would raise to a design.
    Objections(Vec<Objection>),
    /// The correct answer for each step of a lesson.
    Solutions(Vec<Solution>),
    /// The verdict on each requirement of a challenge.
    Marks(DesignMarks),
    /// The verdict on each requirement of a mock interview, and the runs of its follow-up questions.
    MockRuns(MockRuns),
    /// The hot key, and what each fix for it has led to.
    Fixes(FixTable),
}

/// A design with its challenge, serialized as a link so that it can be sent to the Web Worker.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentDesign(String);

impl SentDesign {
    /// Serializes the design in `plan`. The challenge file is taken from the page's `origin`, or from the built-in
    /// challenges if `origin` has no file.
    #[must_use]
    pub fn new(plan: &Plan, origin: Option<&Origin>) -> Self {
        let built_in = CHALLENGES.iter().find(|(id, _)| *id == plan.scenario.id);
        let file = origin.and_then(|origin| origin.file.as_deref());
        let file = file.or(built_in.map(|(_, file)| *file)).unwrap_or_default();
        Self(link_with_file(&plan.only_settings(), origin, file).to_unpacked())
    }

    fn read(&self) -> Result<Design, String> {
        let link = Link::from_unpacked(&self.0).map_err(|problem| problem.to_string())?;
        Design::new(&link.plan(link.lesson()))
    }
}

/// Returns a link to `plan` that embeds the scenario `file`, so that it needs no built-in scenario.
fn link_with_file(plan: &Plan, origin: Option<&Origin>, file: &str) -> Link {
    let mut origin = origin
        .cloned()
        .unwrap_or_else(|| Origin::from_scenario(plan.scenario.clone()));
    origin.file = Some(file.into());
    Link {
        origin: Some(Rc::new(origin)),
        ..Link::from_plan(plan, None, None)
    }
}

/// A run at one moment, serialized as a link with the lesson's file in it, so that it can be sent to the Web Worker.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentRun(String);

impl SentRun {
    /// Serializes the run of `plan`. `origin` is the page's. `file` is the text of the run's lesson, even if the lesson is
    /// built in.
    #[must_use]
    pub fn new(plan: &Plan, selection: &Selection, at_us: Micros, origin: Option<&Origin>, file: &str) -> Self {
        let link = Link {
            selection: selection.clone(),
            at_us: Some(at_us),
            ..link_with_file(plan, origin, file)
        };
        Self(link.to_unpacked())
    }

    fn read(&self) -> Result<(Plan, Selection, Micros), String> {
        let link = Link::from_unpacked(&self.0).map_err(|problem| problem.to_string())?;
        Ok((link.plan(link.lesson()), link.selection, link.at_us.unwrap_or(0)))
    }

    fn compare_fixes(&self) -> Result<JobReply, String> {
        let (plan, selection, at_us) = self.read()?;
        let mut run = Run::open_headless(plan)?;
        run.select(&selection);
        run.advance_to(at_us, || true);
        compare_fixes(&mut run).map(JobReply::Fixes)
    }
}

/// A run to export.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExportJob {
    run: SentRun,
    furthest_us: Micros,
    format: ExportFormat,
}

impl ExportJob {
    /// Creates a job that exports `run`. `origin` is the page's `Origin`. `file` is the text of the run's lesson, even
    /// if the lesson is built in.
    #[must_use]
    pub fn new(run: &Run, origin: Option<&Origin>, file: &str, furthest_us: Micros, format: ExportFormat) -> Self {
        Self {
            run: SentRun::new(run.plan(), run.selection(), run.now(), origin, file),
            furthest_us,
            format,
        }
    }

    fn start(&self) -> Result<Export, String> {
        let (plan, selection, shown_us) = self.run.read()?;
        Export::new(plan, selection, shown_us, self.furthest_us, self.format)
    }
}

/// Runs the Web Worker's jobs one at a time, and keeps state between them, such as an unfinished export.
#[derive(Default)]
pub struct JobRunner {
    export: Option<Export>,
    exported_bytes: usize,
    /// The examiner of the most recent design. It is reused because it caches the fault-free start of its last seed.
    examiner: Option<(SentDesign, Examiner)>,
}

impl JobRunner {
    /// Runs a job and returns its reply.
    ///
    /// # Errors
    ///
    /// A message for the page: why the run cannot be played, or that the exported file is too large.
    pub fn run(&mut self, job: &Job) -> Result<JobReply, String> {
        match job {
            Job::CheckLesson(file) => Ok(JobReply::Mistakes(check_lesson(file))),
            Job::AnswerQuestion(file) => answer_question(file).map(JobReply::Number),
            Job::FindChanges(file) => find_changes(file).map(JobReply::Changes),
            Job::StartExport(job) => {
                self.export = Some(job.start()?);
                self.exported_bytes = 0;
                self.continue_export()
            }
            Job::ContinueExport => self.continue_export(),
            Job::Import(text) => Ok(JobReply::Report(Report::new(&read_cluster(text)?))),
            Job::OpenTopic(text, topic) => read_cluster(text)?.link_to(topic).map(JobReply::Link),
            Job::Solve(file) => Ok(JobReply::Solutions(parse_clip(file)?.solutions())),
            Job::Mark(id, revision, file) => {
                let challenge = Revision::find(id, *revision).ok_or("there is no such challenge")?;
                DesignMarks::in_revision(challenge, file).map(JobReply::Marks)
            }
            Job::FollowUp(submission) => MockRuns::new(submission).map(JobReply::MockRuns),
            Job::CompareFixes(run) => run.compare_fixes(),
            Job::WarmUp => warm_up().map(JobReply::Fixes),
            Job::FindRisks(design) => design.read()?.objections().map(JobReply::Objections),
            Job::Examine(design, run) => {
                // Reuse the examiner of the same design, because it caches the fault-free start of its last seed.
                let examiner = match self.examiner.take().filter(|(known, _)| known == design) {
                    Some((_, examiner)) => examiner,
                    None => Examiner::new(design.read()?),
                };
                let (_, examiner) = self.examiner.insert((design.clone(), examiner));
                examiner.play(*run).map(JobReply::Outcome)
            }
        }
    }

    /// Returns the next chunk of the export in progress, or `ExportEnd` after the last one. Fails if the file gets too
    /// large for a browser.
    fn continue_export(&mut self) -> Result<JobReply, String> {
        let export = self.export.as_mut().ok_or("No export was started.")?;
        let pieces: Vec<String> = std::iter::from_fn(|| export.piece()).take(PIECES_IN_A_REPLY).collect();
        if pieces.is_empty() {
            return Ok(JobReply::ExportEnd);
        }
        let text = pieces.concat();
        let progress = export.progress();
        self.exported_bytes += text.len();
        if self.exported_bytes > MAX_EXPORT_BYTES {
            let remedy = "The command line can write it: partitura run --trace.";
            return Err(format!("This file would be larger than 1 GB. {remedy}"));
        }
        Ok(JobReply::Piece { text, progress })
    }
}

fn warm_up() -> Result<FixTable, String> {
    let stage = parse_clip(include_str!("../../../../scenarios/stage.toml"))?;
    let mut run = Run::open_headless(Plan::new(Rc::new(stage)))?;
    run.advance_to(5 * SECOND, || true);
    compare_fixes(&mut run)
}

fn read_cluster(text: &[u8]) -> Result<Cluster, String> {
    Cluster::read(text).map_err(|refusal| refusal.to_string())
}

fn check_lesson(file: &str) -> Vec<(usize, usize, String)> {
    match Scenario::parse(file) {
        Err(errors) => errors.iter().map(|e| (e.line, e.column, e.message.clone())).collect(),
        Ok(mut scenario) => {
            // Nothing is checked after the last clip.
            scenario.until_us = 0;
            let failures = scenario.verify().err().unwrap_or_default().into_iter();
            failures
                .map(|f| (f.location.line, f.location.column, f.kind.to_string()))
                .collect()
        }
    }
}

/// Parses a scenario file. The error has no line numbers, because the author never sees this file.
fn parse_clip(file: &str) -> Result<Scenario, String> {
    let messages = |errors: ScenarioErrors| errors.iter().map(|e| e.message.as_str()).collect::<Vec<_>>().join("\n");
    Scenario::parse(file).map_err(messages)
}

fn find_changes(file: &str) -> Result<Vec<MetricChange>, String> {
    let scenario = parse_clip(file)?;
    let step = scenario.steps.first().ok_or("The lesson has no step.")?;
    Ok(MetricChange::in_step(&scenario.setup, step))
}

fn answer_question(file: &str) -> Result<u64, String> {
    match parse_clip(file)?.solutions().first() {
        Some(Solution::Number(number)) => Ok(*number),
        _ => Err("The first step does not ask for a number.".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::{BUILT_IN, Draft, DraftMistake, ObservedMetric};

    fn file_of(id: &str) -> &'static str {
        BUILT_IN.iter().find(|(known, _)| *known == id).unwrap().1
    }

    fn opened(fragment: &str) -> (Run, Link) {
        let (link, problems) = Link::parse(fragment);
        assert_eq!(problems, []);
        let mut run = Run::open(link.plan(link.lesson())).unwrap();
        run.advance_to(7_250_000, || true);
        (run, link)
    }

    fn exported(job: ExportJob) -> String {
        let mut runner = JobRunner::default();
        let mut file = String::new();
        let mut job = Job::StartExport(job);
        let mut before = 0.0;
        while let JobReply::Piece { text, progress } = runner.run(&job).unwrap() {
            assert!((before..=1.0).contains(&progress));
            file += &text;
            (job, before) = (Job::ContinueExport, progress);
        }
        file
    }

    #[test]
    fn an_export_has_the_run_of_the_page() {
        let fragments = [
            "v1;scenario=empty-cluster;seed=9;broker.ids=4,5,6;rate=3;@4=crash:b5;@5=send:Hi%3B%25",
            "v1;scenario=empty-cluster;rate=2;@4=send-to:1:Given;title=A;task=B;acks=1;@6=crash:b1",
        ];
        for fragment in fragments {
            let (run, link) = opened(fragment);
            let file = file_of("empty-cluster");
            let format = ExportFormat::Trace;
            let job = ExportJob::new(&run, link.origin.as_deref(), file, 0, format);
            let mut direct = Export::new(run.plan().clone(), run.selection().clone(), run.now(), 0, format).unwrap();
            assert!(exported(job) == std::iter::from_fn(|| direct.piece()).collect::<String>());
        }
    }

    #[test]
    fn the_plan_of_each_lesson_arrives_also_with_a_file_that_fits_in_no_link() {
        for (id, file) in BUILT_IN {
            let run = Run::open(Plan::new(Rc::new(Scenario::built_in(id).unwrap()))).unwrap();
            let large = format!("{file}# {}", ";%".repeat(Link::MAX_CHARS));
            let job = ExportJob::new(&run, None, &large, 0, ExportFormat::Metrics);
            let link = Link::from_unpacked(&job.run.0).unwrap();
            assert!(link.plan(link.lesson()).setup() == run.plan().setup(), "{id}");
            assert_eq!(link.selection, *run.selection());
        }
    }

    #[test]
    fn the_warm_up_plays_each_fix() {
        assert_eq!(
            warm_up().unwrap().outcomes.len(),
            partitura_run::controls::stage::Fix::ALL.len()
        );
    }

    #[test]
    fn an_export_ends_at_the_size_limit() {
        let (run, _) = opened("v1;scenario=broker-dies");
        let job = ExportJob::new(&run, None, file_of("broker-dies"), 0, ExportFormat::Trace);
        let mut runner = JobRunner::default();
        runner.run(&Job::StartExport(job)).unwrap();
        runner.exported_bytes = MAX_EXPORT_BYTES;
        assert!(
            runner
                .run(&Job::ContinueExport)
                .unwrap_err()
                .contains("larger than 1 GB")
        );
    }

    #[test]
    fn an_export_with_a_damaged_lesson_is_an_error() {
        let (run, _) = opened("v1;scenario=empty-cluster");
        let job = ExportJob::new(&run, None, "<!doctype html>", 0, ExportFormat::Trace);
        let message = JobRunner::default().run(&Job::StartExport(job)).unwrap_err();
        assert!(message.contains("line 1"), "{message}");
    }

    #[test]
    fn an_outcome_depends_neither_on_the_runs_before_it_nor_on_the_worker() {
        let (run, _) = opened("v1;scenario=notifications;group.id=senders;consumers=2;partitions=2;sink.name=provider");
        let design = Design::new(run.plan()).unwrap();
        let [crash, broker] = ["crash", "broker"].map(|id| TestRun {
            seed: design.challenge.seeds[1],
            fault_scenario: design
                .challenge
                .fault_scenarios
                .iter()
                .position(|one| one.id == id)
                .unwrap(),
        });
        let alone = Examiner::new(design).play(broker).unwrap();
        let mut worker = JobRunner::default();
        let sent = SentDesign::new(run.plan(), None);
        worker.run(&Job::Examine(sent.clone(), crash)).unwrap();
        assert_eq!(worker.run(&Job::Examine(sent, broker)), Ok(JobReply::Outcome(alone)));
    }

    #[test]
    fn a_check_finds_what_only_the_run_shows() {
        let mut draft = Draft::open(file_of("broker-dies")).unwrap();
        assert_eq!(check_lesson(&draft.file()), []);
        draft.set_bound(&draft.conditions(2)[0], "at_least", "0");
        assert_eq!(draft.mistakes(), []);
        let mistakes = DraftMistake::locate(&draft.file(), check_lesson(&draft.file()));
        let messages: Vec<String> = mistakes.iter().map(ToString::to_string).collect();
        assert_eq!(
            messages,
            ["step 3, question: 2 of its choices are right when the clip is over"]
        );
    }

    #[test]
    fn the_number_of_a_question_comes_from_the_clip_of_its_step() {
        let draft = Draft::open(file_of("broker-dies")).unwrap();
        let answer = |step, counted: &ObservedMetric| answer_question(&draft.file_asking_for(step, counted));
        let brokers = ObservedMetric::default().with_metric("live_brokers");
        assert_eq!((answer(0, &brokers), answer(3, &brokers)), (Ok(3), Ok(2)));
        let mut sent = brokers.with_metric("sent");
        let in_all = answer(3, &sent).unwrap();
        sent.since = "4".to_owned();
        assert!((1..in_all / 2).contains(&answer(3, &sent).unwrap()));
        sent.partition = "99".to_owned();
        assert!(answer(3, &sent).unwrap_err().starts_with("partition must be"));
    }
}
