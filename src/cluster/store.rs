//! The state of the dialog. It lasts while the page is open, so that the user can come back from a run, and is never
//! persisted.

use partitura_advisor::{Report, Session};
use partitura_run::trial::{Trial, TrialOutcome};
use std::cell::RefCell;
use std::ops::Deref;
use std::rc::Rc;
use yew::html::ImplicitClone;
use yew::prelude::*;
use yewdux::{Context, Store};

/// The runs of a risk or of a diagnosis, and their outcomes.
type PlayedRuns = (Vec<Trial>, Vec<TrialOutcome>);

#[derive(Clone)]
pub struct ClusterStore {
    pub is_open: bool,
    pub report: SharedReport,
    /// A cache of the finished runs, so that a new paste simulates only the runs that have changed.
    pub played: Rc<RefCell<Vec<PlayedRuns>>>,
    session: Rc<Session>,
}

impl Store for ClusterStore {
    fn new(_: &Context) -> Self {
        let session = Session::default();
        Self {
            is_open: false,
            report: SharedReport(Rc::new(session.report())),
            played: Rc::default(),
            session: Rc::new(session),
        }
    }

    fn should_notify(&self, old: &Self) -> bool {
        self.is_open != old.is_open || self.report != old.report
    }
}

impl ClusterStore {
    /// Changes the session, and recomputes the report.
    pub fn change(&mut self, change: impl FnOnce(&mut Session)) {
        change(Rc::make_mut(&mut self.session));
        self.report = SharedReport(Rc::new(self.session.report()));
    }

    pub fn forget_all(&mut self) {
        self.played = Rc::default();
        self.change(|session| *session = Session::default());
    }
}

/// A shared report, for use as a Yew property. A report is large, so equality compares pointers.
#[derive(Clone)]
pub struct SharedReport(Rc<Report>);

impl ImplicitClone for SharedReport {}

impl PartialEq for SharedReport {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for SharedReport {
    type Target = Report;

    fn deref(&self) -> &Report {
        &self.0
    }
}

/// The properties of each section.
#[derive(PartialEq, Properties)]
pub struct SectionProps {
    pub report: SharedReport,
    /// Called when the person follows a link to a run.
    #[prop_or_default]
    pub on_leave: Callback<()>,
}
