//! The symptom badge of the *Keys* view, which has no headline. It is a separate component because the rest of the view
//! is not redrawn while the run plays.

use crate::components::symptom_badge::symptom_badge;
use crate::context::{Pace, use_run};
use partitura_run::Side;
use partitura_scene::symptom_marks::SymptomMark;
use yew::{Html, Properties};

#[derive(PartialEq, Properties)]
pub(super) struct RunSymptomProps {
    /// The partition whose symptom is shown. With `None`, the badge shows the worst symptom of the whole run.
    #[prop_or_default]
    pub(super) partition: Option<u16>,
}

#[partitura_component::component]
pub(super) fn RunSymptom(props: &RunSymptomProps) -> Html {
    let symptoms = use_run(Pace::Panel).shown(Side::Left).marked_symptoms();
    let mark = match props.partition {
        Some(index) => symptoms.of_partition(index).map(SymptomMark::from),
        None => SymptomMark::from_worst(&symptoms).map(SymptomMark::spelled_out),
    };
    symptom_badge(mark.as_ref())
}
