//! Opens the calculator *How big a cluster?*, which is in `static/tools/sizing.js`.

use super::run_script;
use crate::context::RunContext;
use wasm_bindgen::JsValue;

/// Opens the calculator, filled in from the run.
pub fn open(context: &RunContext) {
    let page = context.read();
    let shown = page.playback.run().focus();
    let (topic, application) = (shown.topic(), &shown.group().application);
    // In the order of the script's arguments.
    let inputs = [
        shown.rate().into(),
        topic.workload.value_bytes.into(),
        topic.replication_factor.into(),
        shown.groups().count() as u64,
        application.processing_us,
        topic.log.retention.0.unwrap_or(0),
    ];
    let inputs = inputs.map(|number: u64| JsValue::from_f64(number as f64));
    run_script(context, "tools/sizing", "open", inputs.into());
}
