//! *An interviewer would object*: the risks of a design.
//!
//! A [`rule`] only flags a setting. It becomes an objection if a short run shows the harm.

mod change;
mod parts;
mod proof;
mod risk;
mod rule;
mod rules;
mod settings;
#[cfg(test)]
mod tests;

use partitura_engine::setup::Setup;
use partitura_format::listed_up_to;
use parts::DesignParts;
use proof::Proof;
use risk::Risk;
use serde::{Deserialize, Serialize};

/// Above this utilization on a normal day, a group has too little headroom.
pub const MAX_UTILIZATION_PERCENT: u64 = 80;

/// A list in a sentence names this many items, and counts the others.
const MAX_LISTED: usize = 8;

/// A risk of a design that a run has confirmed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Objection {
    /// The title of the rule that found the risk.
    pub title: String,
    /// A few sentences on what goes wrong, and which setting to change where.
    pub text: String,
    /// The link, without `#`, to a run that shows the harm beside a run with the remedy.
    pub link: String,
}

impl Objection {
    /// Finds the objections to a design, with those about data loss first. Confirms each with a short simulation.
    ///
    /// # Errors
    /// A message if the simulator rejects such a run.
    pub fn all(design: &Setup) -> Result<Vec<Self>, String> {
        let parts = DesignParts::new(design);
        let mut objections = Vec::new();
        for risk in Risk::all(&parts) {
            if let Some(link) = Proof::new(&risk).first_harm()? {
                objections.push(Self::new(&risk, link));
            }
        }
        Ok(objections)
    }

    fn new(risk: &Risk, link: String) -> Self {
        let rule = risk.rule;
        let whom = listed_up_to(MAX_LISTED, risk.cases.iter().map(|case| case.subject.label()));
        let advice = match rule.remark {
            Some(remark) => format!("This concerns {whom}. {remark}"),
            None => format!("Give {whom} {}.", listed_up_to(MAX_LISTED, risk.changes())),
        };
        Self {
            title: rule.title.to_owned(),
            text: format!("{} Such a run {}. {advice}", rule.fault_description, rule.harm.phrase),
            link,
        }
    }
}
