//! *Test my design*: the runs go to a worker on each core, and each outcome shows at once.

use super::note_on_board;
use crate::context::RunContext;
use crate::worker::{AbortOnDrop, JobWorker, spawn_until_dropped, warm_up, worker_count};
use futures::future::try_join_all;
use gloo::timers::callback::Timeout;
use partitura_judge::{Design, Examination, Replay, TestOutcome};
use partitura_run::Plan;
use partitura_worker_jobs::SentDesign;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::{Dispatch, Store};

const WARM_UP_AFTER_MS: u32 = 3_000;

/// The last test. It outlives a change of the design, because its sentences say what to change.
#[derive(Default, Clone, PartialEq, Store)]
pub(super) struct TestState {
    test: Option<Test>,
    /// Why the test has stopped.
    pub problem: Option<String>,
    /// The run that is watched, with its plan.
    pub watched: Option<Rc<(Plan, Replay)>>,
    /// Whether another page has opened that run.
    pub is_watched_from_path: bool,
}

#[derive(Clone, PartialEq)]
pub(super) struct Test {
    /// What is tested.
    pub plan: Plan,
    pub examination: Examination,
}

impl TestState {
    /// The last test, if it is of that plan's challenge.
    pub(super) fn of(&self, plan: &Plan) -> Option<&Test> {
        self.test.as_ref().filter(|test| test.plan.scenario == plan.scenario)
    }
}

/// Returns the callback that starts a test, and whether one runs. A new test ends the one before.
#[hook]
pub(super) fn use_test(context: &RunContext) -> (Callback<MouseEvent>, bool) {
    let task = use_mut_ref(|| None::<AbortOnDrop>);
    let is_testing = use_state_eq(|| false);
    // The board's own run comes first.
    use_effect_with((), |()| {
        let timer = Timeout::new(WARM_UP_AFTER_MS, warm_up);
        move || drop(timer)
    });
    let testing = is_testing.setter();
    let start = context.callback(move |context, _| {
        let page = context.read();
        let store = context.dispatch::<TestState>();
        let plan = page.playback.run().plan().only_settings();
        let Ok(design) = Design::new(&plan) else { return };
        let sent = SentDesign::new(&plan, page.origin.as_deref());
        drop(page);
        note_on_board(context, |interview| {
            interview.note_test(plan.scenario.write_design(&design.setup));
        });
        let examination = Examination::new(design);
        store.reduce_mut(|state| (state.test, state.problem) = (Some(Test { plan, examination }), None));
        testing.set(true);
        let testing = testing.clone();
        task.replace(Some(spawn_until_dropped(async move {
            let workers = (1..=worker_count()).map(|number| work(&store, &sent, number == worker_count()));
            let problem = try_join_all(workers).await.err();
            store.reduce_mut(|state| state.problem = problem);
            testing.set(false);
        })));
    });
    (start, *is_testing)
}

/// Plays runs until none is left. One worker finds the objections first.
async fn work(store: &Dispatch<TestState>, design: &SentDesign, objects: bool) -> Result<(), String> {
    let mut worker = JobWorker::start().await?;
    if objects {
        let objections = Some(worker.find_objections(design).await?);
        store.reduce_mut(|state| {
            state
                .test
                .iter_mut()
                .for_each(|test| test.examination.objections.clone_from(&objections));
        });
    }
    let mut outcome: Option<TestOutcome> = None;
    loop {
        let mut next = None;
        store.reduce_mut(|state| {
            if let Some(Test { examination, .. }) = &mut state.test {
                let seed = outcome.as_ref().map(|outcome| outcome.run.seed);
                outcome.into_iter().for_each(|outcome| examination.add(outcome));
                next = examination.next_run(seed);
            }
        });
        let Some(run) = next else { return Ok(()) };
        outcome = Some(worker.examine(design, run).await?);
    }
}
