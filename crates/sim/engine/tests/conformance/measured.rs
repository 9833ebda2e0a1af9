//! Compares results of the simulation with recorded ones.

use serde_json::{Value, json};

/// The recorded results of a recording, and the differences found so far.
pub(crate) struct Results<'a> {
    results: &'a serde_json::Map<String, Value>,
    looked_at: Vec<&'static str>,
    pub(crate) differences: Vec<String>,
}

impl<'a> Results<'a> {
    pub(crate) fn from_recording(recording: &'a Value) -> Option<Self> {
        Some(Self {
            results: recording["results"].as_object()?,
            looked_at: Vec::new(),
            differences: Vec::new(),
        })
    }

    /// Compares a number, such as seconds. It must lie in the recorded range, or equal the recorded
    /// value if there is no range.
    pub(crate) fn number(&mut self, name: &'static str, found: Option<f64>) {
        self.looked_at.push(name);
        let Some(expected) = self.results.get(name) else { return };
        let range = &expected["range"];
        let (least, most) = match (range[0].as_f64(), range[1].as_f64()) {
            (Some(least), Some(most)) => (least, most),
            _ => match expected["seen"][0].as_f64() {
                Some(exact) => (exact, exact),
                None => return self.differences.push(format!("{name} has no number to compare with")),
            },
        };
        if !found.is_some_and(|found| (least..=most).contains(&found)) {
            let found = found.map_or_else(|| "nothing".to_owned(), |found| found.to_string());
            self.differences
                .push(format!("{name} is {found}, not {least} to {most}"));
        }
    }

    /// Compares any other value. It must equal one of the recorded values.
    pub(crate) fn value(&mut self, name: &'static str, found: &Value) {
        self.looked_at.push(name);
        let Some(expected) = self.results.get(name) else { return };
        let seen = expected["seen"].as_array();
        if !seen.is_some_and(|seen| seen.contains(found)) {
            self.differences
                .push(format!("{name} is {found}, not {}", expected["seen"]));
        }
    }

    /// Whether one of the recorded runs has all of these values. Names that the recording lacks do not count.
    pub(crate) fn is_one_run(&self, found: &[(&'static str, Value)]) -> bool {
        let recorded: Vec<(&Value, &Value)> = found
            .iter()
            .filter_map(|(name, value)| Some((&self.results.get(*name)?["seen"], value)))
            .collect();
        let runs = recorded.first().and_then(|(seen, _)| seen.as_array());
        (0..runs.map_or(1, Vec::len)).any(|run| recorded.iter().all(|(seen, value)| seen.get(run) == Some(value)))
    }

    /// The recorded numbers of a result.
    pub(crate) fn seen(&self, name: &str) -> Vec<f64> {
        let seen = self.results.get(name).and_then(|result| result["seen"].as_array());
        seen.into_iter().flatten().filter_map(Value::as_f64).collect()
    }

    pub(crate) fn flag(&mut self, name: &'static str, found: bool) {
        self.value(name, &json!(found));
    }

    /// Compares the class of an exception, not its message.
    pub(crate) fn exception(&mut self, name: &'static str, class: Option<&str>) {
        self.looked_at.push(name);
        let Some(expected) = self.results.get(name) else { return };
        let seen = expected["seen"][0].as_str().and_then(|seen| seen.split(':').next());
        if class != seen.and_then(|seen| seen.rsplit('.').next()) {
            self.differences.push(format!("{name} is {class:?}, not {seen:?}"));
        }
    }

    /// Compares a list of features that work or fail. Names outside `known` concern features that are not simulated.
    pub(crate) fn listed(&mut self, name: &'static str, known: &[&str], found: impl IntoIterator<Item = bool>) {
        self.looked_at.push(name);
        let Some(listed) = self.results.get(name).and_then(Value::as_array) else {
            return;
        };
        for (what, found) in known.iter().zip(found) {
            let expected = listed.iter().any(|listed| listed == what);
            if expected != found {
                self.differences
                    .push(format!("{name}: {what} is {found}, not {expected}"));
            }
        }
    }

    /// Adds the result of a comparison that the caller has made.
    pub(crate) fn judged(&mut self, name: &'static str, is_as_seen: bool) {
        self.looked_at.push(name);
        if !is_as_seen && self.results.contains_key(name) {
            self.differences.push(format!("{name} is not as it was seen"));
        }
    }

    /// All differences. Recorded results without a comparison count as differences too.
    pub(crate) fn close(mut self) -> Vec<String> {
        for name in self.results.keys() {
            if !self.looked_at.contains(&name.as_str()) {
                self.differences.push(format!("{name} is not compared"));
            }
        }
        self.differences
    }
}
