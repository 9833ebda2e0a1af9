//! The link to the report of an interview, and the upgrade of an interview that was stored without a version.

use super::{MockInterview, MockStage};
use crate::{pack, unpack};
use serde_json::{Value, json};

const VERSION: u64 = 1;

/// Why the link to a report cannot be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReportLinkError {
    /// The link is cut off or changed.
    Damaged,
    /// A later release has written the link.
    Newer,
}

impl MockInterview {
    /// Packs the interview for the link to its report.
    #[must_use]
    pub fn to_report_link(&self) -> String {
        let json = serde_json::to_string(self).expect("invariant packs-as-json: an interview has no map");
        let interview: Value = serde_json::from_str(&json).unwrap_or_default();
        pack(&json!({ "version": VERSION, "interview": interview }))
    }

    /// Reads what [`MockInterview::to_report_link`] has packed, in this or an earlier release.
    pub fn from_report_link(packed: &str) -> Result<Self, ReportLinkError> {
        let link: Value = unpack(packed).ok_or(ReportLinkError::Damaged)?;
        let json = match link["version"].as_u64() {
            None => Self::upgraded(link).to_string(),
            Some(..=VERSION) => link["interview"].to_string(),
            Some(_) => return Err(ReportLinkError::Newer),
        };
        Ok(Self {
            stage: MockStage::Report,
            ..serde_json::from_str(&json).map_err(|_| ReportLinkError::Damaged)?
        })
    }

    /// Converts an interview without a version to today's form. One without a seed had other stages, and cannot be
    /// continued, so only its report remains.
    #[must_use]
    pub fn upgraded(mut interview: Value) -> Value {
        if interview.is_object() && interview["seed"].is_null() {
            interview["stage"] = "Report".into();
        }
        interview
    }
}
