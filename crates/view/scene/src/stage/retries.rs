//! The controls of the tab *Retries*.

use super::{Control, Slot, Widget, choice, count_stepper, keys, stepper, stream};
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::setup::Setting;
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use partitura_run::controls::stage::{RecordKind, ServiceState, StageChange};
use partitura_run::plan::live_change::can_change;
use std::rc::Rc;

/// The most retries, because each can have a topic with a row of its own.
const MAX_RETRIES: u32 = 4;
const BACKOFFS_S: [f64; 10] = [0.5, 1.0, 2.0, 3.0, 4.0, 5.0, 8.0, 10.0, 20.0, 30.0];

pub(super) fn controls(run: &Run) -> Vec<Control> {
    let focus = run.focus();
    let mut controls = Vec::new();
    if focus.topic().producers > 0 {
        for (id, label, kind) in [
            ("send", "Send a good one", RecordKind::Good),
            ("send-flaky", "Fails twice", RecordKind::FailsTwice),
            ("send-pill", "Poison pill", RecordKind::PoisonPill),
        ] {
            let change = StageChange::Send(kind);
            if change.is_possible(run) {
                controls.push(Control::new(id, label, Widget::Button(Some(Intent::Adjust(change)))).on(Slot::Producer));
            }
        }
        controls.extend(stream(run).map(Control::rare));
    }
    if focus.group().is_stand_in {
        return controls;
    }

    let state = ServiceState::of(focus);
    let option = |one: ServiceState| (one.row(), one == state, Intent::Adjust(StageChange::Service(one)));
    let service = Widget::Choice(ServiceState::ALL.map(option).to_vec());
    let service = Control::new("service", "Service", service).on(Slot::Service);
    controls.push(service.hint("A flaky service fails 3 of 10 calls"));
    if can_change(focus, Setting::FAILURE_POLICY) {
        controls.extend(of_policy(run));
    }
    for (id, preset) in [("fix-bug", Preset::FixBug), ("redrive", Preset::Redrive)] {
        let button = Widget::Button(preset.is_offered(run).then_some(Intent::Try(preset)));
        controls.push(Control::new(id, preset.name(), button).rare());
    }
    controls.extend(keys::topic_name(run));
    controls
}

/// Returns the controls for what the consumers do with a record that fails. Each restarts them.
fn of_policy(run: &Run) -> [Control; 4] {
    let focus = run.focus();
    let application = &focus.desired_setup(focus.group).groups[focus.group].application;
    let policies = [
        ("forever", "stop"),
        ("in place", "in-place"),
        ("retry topics", "retry-topics"),
        ("skip", "skip"),
    ];
    let policy = choice(run, Setting::FAILURE_POLICY, &policies);

    let delays = &application.delays;
    let count = (1..).take_while(|attempts| delays.after(*attempts).is_some()).count() as u32;
    let backoff_us = delays.after(1).unwrap_or_default();
    let backoff_s = backoff_us as f64 / 1e6;
    let is_exponential = delays.after(2).is_some_and(|second_us| second_us > backoff_us);
    let retries_with = |count, backoff, is_exponential| {
        Intent::Adjust(StageChange::Retries {
            count,
            backoff,
            is_exponential,
        })
    };
    let set_delays = move |count: u32, backoff: String| retries_with(count, backoff, is_exponential);
    let has_waits = matches!(
        application.policy,
        FailurePolicy::InPlace | FailurePolicy::RetryTopics | FailurePolicy::SeekBack
    );
    let can_grow = has_waits && count > 1 && backoff_s < BACKOFFS_S[BACKOFFS_S.len() - 1];
    let exponential = Widget::Switch {
        is_on: is_exponential,
        toggle: can_grow.then(|| retries_with(count, backoff_s.to_string(), !is_exponential)),
    };
    let unused = |value: &str| Widget::Stepper {
        value: value.to_owned(),
        less: Vec::new(),
        more: Vec::new(),
        set: None,
    };
    let retries = match application.policy {
        FailurePolicy::Stop => unused("∞"),
        _ if has_waits => count_stepper(count, 1, MAX_RETRIES, &|count| set_delays(count, backoff_s.to_string())),
        _ => unused("–"),
    };
    let backoff = match application.policy {
        FailurePolicy::Skip | FailurePolicy::SpringDefault => unused("–"),
        _ => stepper(
            format!("{backoff_s} s"),
            backoff_s,
            &BACKOFFS_S,
            &|seconds| (format!("{seconds} s"), set_delays(count, seconds.to_string())),
            Some(Rc::new(move |text| set_delays(count, text))),
        ),
    };
    [
        Control::new("policy", "Retry", policy)
            .rare()
            .hint("What a consumer does with a record that fails. After the last retry, it goes to the DLQ."),
        Control::new("retries", "Retries", retries).rare(),
        Control::new("backoff", "Backoff", backoff)
            .rare()
            .hint("The wait before the first retry. A change sets all waits."),
        Control::new("exponential", "Exponential", exponential)
            .rare()
            .hint("Each wait is twice the one before, up to 30 s"),
    ]
}
