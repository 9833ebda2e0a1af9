//! Fuzzes the advisor: parses one or two pasted texts, and computes every result that needs no simulation.

#![no_main]

use libfuzzer_sys::fuzz_target;
use partitura_advisor::question::{Experiment, Question};
use partitura_advisor::proof::{Verdict};
use partitura_advisor::{Session, compose_file};

/// A form feed separates the two texts. No sample contains one, so each sample is a valid input.
const SEPARATOR: u8 = 0x0c;

fuzz_target!(|input: &[u8]| {
    let mut session = Session::default();
    for text in input.splitn(2, |byte| *byte == SEPARATOR) {
        session.add(text, None);
    }
    let report = session.report();
    let verdicts: Vec<Verdict> = report.risks.iter().map(|risk| report.prove(risk, |_| Vec::new())).collect();
    report.to_json(&verdicts);
    if let Some(topic) = report.topic() {
        compose_file(&report, topic);
        for question in Question::all(&report, topic) {
            drop(Experiment::new(&report, &question));
        }
    }
});
