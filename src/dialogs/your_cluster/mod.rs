//! Opens the dialog *Your cluster*, which is in `static/tools/cluster.js`, and lets it ask the engine. Errors reach it
//! as exceptions that are plain strings.

use super::run_script;
use crate::context::RunContext;
use partitura_lesson::Scenario;
use partitura_run::key_summary::KeySummary;
use partitura_run::link::Link;
use partitura_run::trial;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::js_sys::{Array, Float64Array, Uint32Array};

pub fn open(context: &RunContext) {
    run_script(context, "tools/cluster", "open", Vec::new());
}

/// [`trial::figures`], with the text of the scenario's file. Measures and figures have commas between them.
#[wasm_bindgen]
pub fn figures(link: &str, file: &str, measures: &str) -> Result<String, String> {
    let id = Link::scenario_of(link);
    if Scenario::built_in(id).is_none() && !Scenario::take_in(id, file) {
        return Err("the scenario did not arrive".to_owned());
    }
    let figures = trial::figures(link, &measures.split(',').collect::<Vec<_>>())?;
    Ok(figures.iter().map(u64::to_string).collect::<Vec<_>>().join(","))
}

/// [`trial::keys_for`], with commas between the keys.
#[wasm_bindgen(js_name = keysFor)]
pub fn keys_for(partitions: u16) -> String {
    trial::keys_for(partitions).join(",")
}

/// The fields of a [`KeySummary`] in their order: two typed arrays, a text, a number, and two arrays.
#[wasm_bindgen(js_name = readKeys)]
pub fn read_keys(file: &[u8]) -> Array {
    let summary = KeySummary::from_file(file);
    let bad_lines: Array = summary
        .bad_lines
        .iter()
        .map(|line| JsValue::from(*line as f64))
        .collect();
    let remarks: Array = summary.remarks.iter().map(JsValue::from).collect();
    Array::from_iter::<[JsValue; 6]>([
        Uint32Array::from(&summary.hashes[..]).into(),
        Float64Array::from(&summary.weights[..]).into(),
        summary.heaviest.into(),
        (summary.without_key as f64).into(),
        bad_lines.into(),
        remarks.into(),
    ])
}
