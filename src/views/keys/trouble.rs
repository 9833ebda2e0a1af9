//! What is wrong in the run. The view has no headline, and its own parts are not drawn again while the run plays.

use crate::components::trouble_badge::trouble_badge;
use crate::context::{Pace, use_run};
use partitura_run::Side;
use partitura_scene::trouble_marks::TroubleMark;
use yew::{Html, Properties};

#[derive(PartialEq, Properties)]
pub(super) struct RunTroubleProps {
    /// Without one, the mark is that of the whole run.
    #[prop_or_default]
    pub(super) partition: Option<u16>,
}

#[partitura_component::component]
pub(super) fn RunTrouble(props: &RunTroubleProps) -> Html {
    let troubles = use_run(Pace::Panel).shown(Side::Left).marked_troubles();
    let mark = match props.partition {
        Some(index) => troubles.of_partition(index).map(TroubleMark::from),
        None => TroubleMark::from_worst(&troubles).map(TroubleMark::spelled_out),
    };
    trouble_badge(mark.as_ref())
}
