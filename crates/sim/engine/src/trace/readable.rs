//! Formats events for people, one line per event.

use super::{Event, Fact};
use crate::text::{Names, Style, fill, readable_time};

/// Formats an event: `12.350000 b1  append orders-0@7 1 record`.
#[must_use]
pub fn readable(event: &Event, names: &Names) -> String {
    let fact = &event.fact;
    let told = |template: &str| fill(template, names, &mut |name| fact.field(name));
    let (to, text) = match fact {
        Fact::Sent(sent) => (format!(" → {}", names.node(sent.to)), told(&sent.line())),
        Fact::Commanded(command) => (String::new(), command.text(|texts| texts.trace, names)),
        _ => (String::new(), told(fact.trace())),
    };
    format!("{} {}{to}  {text}", readable_time(event.at), names.node(event.node))
}
