//! Upgrades the older forms of a step: `rest`, and a view among the highlights.

use super::node::Node;
use super::{EditFinder, quoted};
use crate::{ViewId, former};
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::format_seconds;

impl<'a> EditFinder<'a> {
    pub(super) fn step(&mut self, step: &Node<'a>) {
        let rest_us = self.end_clip_at_rest(step);
        let highlights = self.take_out_views(step, step.entries("highlight"));
        let highlights = self.upgrade_highlighted_settings(highlights);
        let Some(rest_us) = rest_us else { return };
        for highlight in &highlights {
            if self.is_full() {
                break;
            }
            self.cut_highlight(highlight, rest_us);
        }
    }

    /// Removes the highlights that name a view. The first becomes the step's view, unless it has one. Returns the others.
    fn take_out_views(&mut self, step: &Node<'a>, highlights: Vec<Node<'a>>) -> Vec<Node<'a>> {
        let mut has_view = step.get("view").is_some();
        let mut others = Vec::new();
        for highlight in highlights {
            if self.is_full() {
                break;
            }
            let target = target_of(&highlight);
            let Some(view) = view_in(target.text()) else {
                others.push(highlight);
                continue;
            };
            if !has_view {
                self.push(step.path.key("view"), Some(quoted(view)), &target);
                has_view = true;
            }
            self.remove(&highlight);
        }
        others
    }

    /// Gives the highlighted settings their new names, and leaves out the removed ones. Returns the highlights that stay.
    fn upgrade_highlighted_settings(&mut self, highlights: Vec<Node<'a>>) -> Vec<Node<'a>> {
        let mut kept = Vec::new();
        for highlight in highlights {
            if self.is_full() {
                break;
            }
            let target = target_of(&highlight);
            if let Some(name) = target.text().strip_prefix("setting ").map(str::trim) {
                if let Some(why) = former::why_removed(name) {
                    self.leave_out(&highlight, "the highlight of", name, why);
                    continue;
                }
                let renamed = former::renamed_setting(name).map(|name| format!("setting {name}"));
                self.replace_text(&target, renamed.as_deref());
            }
            kept.push(highlight);
        }
        kept
    }

    /// Replaces `rest`, the moment at which the picture froze, with a `run` that ends there. Returns that moment, or
    /// `None` if the step has no valid `rest`.
    fn end_clip_at_rest(&mut self, step: &Node<'a>) -> Option<Micros> {
        let rest = step.get("rest")?;
        let rest_us = rest.micros()?;
        let run = step.get("run")?;
        let run_us = rest_us.checked_sub(step.get("at")?.micros()?)?;
        if run_us >= run.micros()? {
            return None;
        }
        self.set_micros(&run, run_us);
        self.remove(&rest);

        // The other times of the step could lie after the rest, and must now be inside the shorter clip.
        for list in ["skip", "fast"] {
            for part in step.entries(list) {
                match &part.children()[..] {
                    _ if self.is_full() => break,
                    [from, _] if from.micros() >= Some(rest_us) => self.remove(&part),
                    [_, until] if until.micros() > Some(rest_us) => self.set_micros(until, rest_us),
                    _ => {}
                }
            }
        }
        if let Some(from) = step.get("control").and_then(|control| control.get("from"))
            && from.micros() > Some(rest_us)
        {
            self.set_micros(&from, rest_us);
        }
        Some(rest_us)
    }

    /// Limits the times of a highlight to a clip that ends at `end_us`, and keeps the clip's last picture as it was.
    fn cut_highlight(&mut self, highlight: &Node<'a>, end_us: Micros) {
        // The end itself is not a moment of the clip.
        let last_us = end_us.saturating_sub(1);
        if let Some(from) = highlight.get("from") {
            if from.micros() > Some(end_us) {
                return self.remove(highlight);
            }
            if from.micros() == Some(end_us) {
                self.set_micros(&from, last_us);
            }
        }
        if let Some(until) = highlight.get("until") {
            if until.micros() > Some(end_us) {
                self.remove(&until);
            } else if until.micros() == Some(end_us) {
                self.set_micros(&until, last_us);
            }
        }
    }

    fn set_micros(&mut self, node: &Node, micros: Micros) {
        self.push(node.path.clone(), Some(format_seconds(micros)), node);
    }
}

/// A highlight is a table with a `target`, or only its target.
fn target_of<'a>(highlight: &Node<'a>) -> Node<'a> {
    highlight.get("target").unwrap_or_else(|| highlight.clone())
}

/// Returns the view that a highlight such as `view log` or `room log` stands for.
fn view_in(target: &str) -> Option<&'static str> {
    let name = target.strip_prefix("view ").or(target.strip_prefix("room "))?;
    former::renamed_view(name).or(ViewId::of_the_run().map(ViewId::name).find(|view| *view == name))
}
