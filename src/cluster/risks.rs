//! The section *Settings that do harm*. Each risk is listed at once, and gets its verdict when the worker has simulated
//! it.

use super::parts::{Folded, run_link, section, steps};
use super::progress::Progress;
use super::store::{ClusterStore, SharedReport};
use crate::browser::save;
use crate::components::button::button;
use crate::components::form::{checkbox, note, warning};
use partitura_advisor::proof::{ProofOutcome, RUNS, Verdict};
use yew::prelude::*;
use yewdux::use_dispatch;

#[derive(PartialEq, Properties)]
pub struct RisksProps {
    pub report: SharedReport,
    pub progress: Progress,
    pub on_leave: Callback<()>,
}

#[partitura_component::component]
pub fn Risks(props: &RisksProps) -> Html {
    let dispatch = use_dispatch::<ClusterStore>();
    let report = &props.report;
    let on_leave = &props.on_leave;
    let Progress { advice, verdicts, runs } = props.progress.clone();
    let waits_for_remedies = advice.len() < report.simulated_problems().len();
    let all = report.risks.len();
    let done = verdicts.len();
    let card = |index: usize| {
        let key = report.risks[index].rule.title;
        html! { <RiskCard {key} {report} index={index} verdict={verdicts.get(index).cloned()} {on_leave} /> }
    };
    let on_two_hashes = dispatch.reduce_mut_callback_with(|store, is_on| {
        store.change(|session| session.choices.has_two_hashes = is_on);
    });
    let download = {
        let report = report.clone();
        let verdicts = verdicts.clone();
        Callback::from(move |_| {
            let json = report.to_json(&verdicts, &advice);
            save("cluster.json", "application/json", json.as_str());
        })
    };
    let status = if waits_for_remedies {
        "Playing the fixes for the lag first…".to_owned()
    } else if done < all {
        format!("Playing risk {} of {all}…", done + 1)
    } else {
        report.about_verdicts(&verdicts)
    };
    let all_runs = 2 * RUNS * all;
    let played_runs = 2 * RUNS * done + runs;
    let is_playing = waits_for_remedies || done < all;
    let two_hashes = "Both Java and librdkafka (Python, Go, .NET, kcat) write one topic";
    let inside = html! {
        <>
            <p role="status" data-testid="cluster-progress">{ status }</p>
            if done < all {
                <progress aria-label="Runs" max={all_runs.to_string()} value={played_runs.to_string()} />
            }
            if all > 0 {
                { note(format!("Each risk is played {RUNS} times as it is, and {RUNS} times with its fix.")) }
                <ul role="list" class="cluster-warnings">{ for (0..all).map(card) }</ul>
            }
            <div class="stack-row cluster-foot">
                { checkbox(two_hashes, report.choices.has_two_hashes, &on_two_hashes) }
                { button("ghost", "").disabled(is_playing).on(download).text("Download all answers as JSON") }
            </div>
        </>
    };
    section("Settings that do harm", inside)
}

#[derive(PartialEq, Properties)]
struct RiskCardProps {
    report: SharedReport,
    /// The index of the risk in the report.
    index: usize,
    verdict: Option<Verdict>,
    on_leave: Callback<()>,
}

#[partitura_component::component]
fn RiskCard(
    RiskCardProps {
        report,
        index,
        verdict,
        on_leave,
    }: &RiskCardProps,
) -> Html {
    let Some(risk) = report.risks.get(*index) else {
        return Html::default();
    };
    let (outcome, tag) = match verdict.as_ref().map(|verdict| verdict.outcome) {
        None => ("open", "Not played yet"),
        Some(ProofOutcome::Remedied | ProofOutcome::NotRemedied) if risk.rule.harm.loses_records => {
            ("loss", "Loses records")
        }
        Some(ProofOutcome::Remedied | ProofOutcome::NotRemedied) => ("harm", "Confirmed"),
        Some(ProofOutcome::NotConfirmed) => ("open", "Not confirmed"),
        Some(ProofOutcome::NotPlayed) => ("open", "Not played"),
    };
    let remedy = {
        let report = report.clone();
        let index = *index;
        let verdict = verdict.clone();
        move |()| steps(&report.risks[index].instructions(&report, verdict.as_ref()))
    };
    html! {
        <li data-outcome={outcome}>
            <div class="cluster-risk">
                <div>
                    <b>{ risk.rule.title }</b><strong>{ tag }</strong>
                    <small>{ risk.subjects(&report.cluster, &report.state) }</small>
                    <p>{ risk.rule.fault_description }</p>
                    if let Some(verdict) = verdict {
                        <p>
                            { &verdict.text }{ " " }
                            if let Some(link) = &verdict.link { { run_link("Watch one", link, on_leave) } }
                        </p>
                    }
                </div>
                if let Some(verdict) = verdict.as_ref().filter(|verdict| verdict.outcome != ProofOutcome::NotPlayed) {
                    <div class="cluster-runs" aria-hidden="true">
                        { runs("as it is", verdict.harmed) }
                        { runs("remedied", verdict.harmed_with_remedy) }
                    </div>
                }
            </div>
            { for risk.cautions(&report.state).into_iter().map(warning) }
            <Folded summary={format!("The fix: {}", risk.remedy_text())} inside={remedy} />
        </li>
    }
}

/// Draws a dot for each run, and fills the dots of the `harmed` runs.
fn runs(label: &'static str, harmed: usize) -> Html {
    let dot = |run| html! { <i class={(run < harmed).then_some("harmed")} /> };
    html! { <><small>{ label }</small><span>{ for (0..RUNS).map(dot) }</span></> }
}
