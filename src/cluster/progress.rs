//! Runs the simulations of a report in the worker: first the remedies for consumer lag, then the risks.

use super::store::{ClusterStore, SharedReport};
use crate::worker::{JobWorker, spawn_until_dropped};
use partitura_advisor::proof::{Proof, Verdict};
use partitura_advisor::remedy::{Advice, Remedies};
use partitura_run::trial::{Trial, TrialOutcome};
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_dispatch;

/// The progress of the simulations of a report.
#[derive(Clone, Default, PartialEq)]
pub struct Progress {
    /// The advice for the diagnoses simulated so far.
    pub advice: Rc<Vec<Advice>>,
    /// The verdicts on the risks simulated so far.
    pub verdicts: Rc<Vec<Verdict>>,
    /// The number of finished runs of the risk being simulated.
    pub runs: usize,
}

#[hook]
pub fn use_progress(report: &SharedReport) -> Progress {
    let dispatch = use_dispatch::<ClusterStore>();
    let progress = use_state(|| None::<(SharedReport, Progress)>);
    use_effect_with(report.clone(), {
        let store = dispatch.get();
        let progress = progress.setter();
        move |report| {
            let shown = report.clone();
            let show = move |now| progress.set(Some((shown.clone(), now)));
            let task = spawn_until_dropped(play_all(report.clone(), store, show));
            move || drop(task)
        }
    });
    let progress = progress.as_ref().filter(|(of, _)| of == report);
    progress.map(|(_, progress)| progress.clone()).unwrap_or_default()
}

async fn play_all(report: SharedReport, store: Rc<ClusterStore>, show: impl Fn(Progress)) {
    let mut progress = Progress::default();
    let mut player = TrialRunner { store, worker: None };
    for diagnosis in report.simulated_problems() {
        let advice = async {
            let remedies = Remedies::new(&report, diagnosis)?;
            remedies.advice(&player.play(remedies.trials(), |_| {}).await?)
        };
        let advice = advice
            .await
            .unwrap_or_else(|reason| Advice::not_played(diagnosis, &reason));
        Rc::make_mut(&mut progress.advice).push(advice);
        show(progress.clone());
    }
    for risk in &report.risks {
        let verdict = async {
            let proof = Proof::new(&report, risk)?;
            let on_run = |runs| {
                show(Progress {
                    runs,
                    ..progress.clone()
                });
            };
            Ok(proof.verdict(&player.play(proof.trials().cloned().collect(), on_run).await?))
        };
        let verdict = verdict
            .await
            .unwrap_or_else(|reason: String| Verdict::not_played(&reason));
        Rc::make_mut(&mut progress.verdicts).push(verdict);
        show(progress.clone());
    }
}

struct TrialRunner {
    store: Rc<ClusterStore>,
    worker: Option<JobWorker>,
}

impl TrialRunner {
    /// Runs the trials, or returns their cached outcomes. After each run, `on_run` gets the number of finished runs.
    async fn play(&mut self, trials: Vec<Trial>, on_run: impl Fn(usize)) -> Result<Vec<TrialOutcome>, String> {
        if let Some((_, outcomes)) = self.store.played.borrow().iter().find(|(played, _)| *played == trials) {
            return Ok(outcomes.clone());
        }
        let mut outcomes = Vec::new();
        for trial in &trials {
            // After an error the worker may be gone, so it is put back only after a successful run.
            let mut worker = match self.worker.take() {
                Some(worker) => worker,
                None => JobWorker::start().await?,
            };
            outcomes.push(Ok(worker.play(trial).await?));
            self.worker = Some(worker);
            on_run(outcomes.len());
        }
        self.store.played.borrow_mut().push((trials, outcomes.clone()));
        Ok(outcomes)
    }
}
