//! *Settings that do harm*: each risk at once, and its verdict when the worker has played its runs.

use super::parts::{Folded, run_link, section, steps};
use super::store::{ClusterStore, SectionProps, SharedReport};
use crate::browser::save;
use crate::components::button::button;
use crate::components::form::{checkbox, note, warning};
use crate::worker::{JobWorker, spawn_until_dropped};
use partitura_advisor::proof::{Proof, RUNS, Standing, Verdict};
use partitura_run::trial::Trial;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_dispatch;

/// How far the runs of a report are.
#[derive(Clone)]
struct Progress {
    report: SharedReport,
    /// Those of the first risks.
    verdicts: Rc<Vec<Verdict>>,
    /// The runs of the next risk that are over.
    runs: usize,
}

#[component]
pub fn Risks(SectionProps { report, on_leave }: &SectionProps) -> Html {
    let (dispatch, progress) = (use_dispatch::<ClusterStore>(), use_state(|| None::<Progress>));
    use_effect_with(report.clone(), {
        let (store, progress) = (dispatch.get(), progress.setter());
        move |report| {
            let task = spawn_until_dropped(prove_all(report.clone(), store, move |now| progress.set(Some(now))));
            move || drop(task)
        }
    });
    let progress = progress.as_ref().filter(|progress| progress.report == *report);
    let (verdicts, runs) =
        progress.map_or_else(Default::default, |progress| (progress.verdicts.clone(), progress.runs));
    let (all, done) = (report.risks.len(), verdicts.len());
    let card = |place: usize| {
        let key = report.risks[place].rule.title;
        html! { <RiskCard {key} {report} {place} verdict={verdicts.get(place).cloned()} {on_leave} /> }
    };
    let on_two_hashes = dispatch.reduce_mut_callback_with(|store, is_on| {
        store.change(|session| session.choices.has_two_hashes = is_on);
    });
    let download = {
        let (report, verdicts) = (report.clone(), verdicts.clone());
        Callback::from(move |_| save("cluster.json", "application/json", report.to_json(&verdicts).as_str()))
    };
    let status = if done < all {
        format!("Playing risk {} of {all}…", done + 1)
    } else {
        report.about_verdicts(&verdicts)
    };
    let (all_runs, played_runs) = (2 * RUNS * all, 2 * RUNS * done + runs);
    let two_hashes = "Both Java and librdkafka (Python, Go, .NET, kcat) write one topic";
    let inside = html! {
        <>
            <p role="status" data-testid="cluster-progress">{ status }</p>
            if done < all {
                <progress aria-label="Runs" max={all_runs.to_string()} value={played_runs.to_string()} />
            }
            if all > 0 {
                { note(format!("Each risk is played {RUNS} times as it is, and {RUNS} times with its cure.")) }
                <ul role="list" class="cluster-warnings">{ for (0..all).map(card) }</ul>
            }
            <div class="stack-row cluster-foot">
                { checkbox(two_hashes, report.choices.has_two_hashes, &on_two_hashes) }
                { button("ghost", "").disabled(done < all).on(download).text("Download all answers as JSON") }
            </div>
        </>
    };
    section("Settings that do harm", inside)
}

/// Plays the runs of each risk in a worker, one after the other.
async fn prove_all(report: SharedReport, store: Rc<ClusterStore>, show: impl Fn(Progress)) {
    let (mut verdicts, mut worker) = (Rc::new(Vec::new()), None);
    for risk in &report.risks {
        let progress = |verdicts: &Rc<Vec<Verdict>>, runs| Progress {
            report: report.clone(),
            verdicts: verdicts.clone(),
            runs,
        };
        let verdict = async {
            let proof = Proof::new(&report, risk)?;
            let trials: Vec<Trial> = proof.trials().cloned().collect();
            if let Some((_, verdict)) = store.verdicts.borrow().iter().find(|(played, _)| *played == trials) {
                return Ok(verdict.clone());
            }
            // After an error the worker may be gone, so it is put back only at the end.
            let mut running = match worker.take() {
                Some(running) => running,
                None => JobWorker::start().await?,
            };
            let mut outcomes = Vec::new();
            for trial in &trials {
                outcomes.push(Ok(running.play(trial).await?));
                show(progress(&verdicts, outcomes.len()));
            }
            worker = Some(running);
            let verdict = proof.verdict(&outcomes);
            store.verdicts.borrow_mut().push((trials, verdict.clone()));
            Ok(verdict)
        };
        let verdict = verdict
            .await
            .unwrap_or_else(|reason: String| Verdict::not_played(&reason));
        Rc::make_mut(&mut verdicts).push(verdict);
        show(progress(&verdicts, 0));
    }
}

#[derive(PartialEq, Properties)]
struct RiskCardProps {
    report: SharedReport,
    /// The place of the risk in the report.
    place: usize,
    verdict: Option<Verdict>,
    on_leave: Callback<()>,
}

#[component]
fn RiskCard(
    RiskCardProps {
        report,
        place,
        verdict,
        on_leave,
    }: &RiskCardProps,
) -> Html {
    let Some(risk) = report.risks.get(*place) else {
        return Html::default();
    };
    let (standing, tag) = match verdict.as_ref().map(|verdict| verdict.standing) {
        None => ("open", "Not played yet"),
        Some(Standing::Cured | Standing::NotCured) if risk.rule.harm.loses_records => ("loss", "Loses records"),
        Some(Standing::Cured | Standing::NotCured) => ("harm", "Confirmed"),
        Some(Standing::NotConfirmed) => ("open", "Not confirmed"),
        Some(Standing::NotPlayed) => ("open", "Not played"),
    };
    let cure = {
        let (report, place, verdict) = (report.clone(), *place, verdict.clone());
        move |()| steps(&report.risks[place].instructions(&report, verdict.as_ref()))
    };
    html! {
        <li data-standing={standing}>
            <div class="cluster-risk">
                <div>
                    <b>{ risk.rule.title }</b><strong>{ tag }</strong>
                    <small>{ risk.subjects(&report.cluster, &report.state) }</small>
                    <p>{ risk.rule.story }</p>
                    if let Some(verdict) = verdict {
                        <p>
                            { &verdict.text }{ " " }
                            if let Some(link) = &verdict.link { { run_link("Watch one", link, on_leave) } }
                        </p>
                    }
                </div>
                if let Some(verdict) = verdict.as_ref().filter(|verdict| verdict.standing != Standing::NotPlayed) {
                    <div class="cluster-runs" aria-hidden="true">
                        { runs("as it is", verdict.harmed) }
                        { runs("cured", verdict.harmed_with_cure) }
                    </div>
                }
            </div>
            { for risk.cautions(&report.state).into_iter().map(warning) }
            <Folded summary={format!("The cure: {}", risk.cure_in_words())} inside={cure} />
        </li>
    }
}

/// A dot for each run. Those with harm are filled.
fn runs(label: &'static str, harmed: usize) -> Html {
    let dot = |run| html! { <i class={(run < harmed).then_some("harmed")} /> };
    html! { <><small>{ label }</small><span>{ for (0..RUNS).map(dot) }</span></> }
}
