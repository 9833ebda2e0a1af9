//! The key, the value and the headers of a real record. Only the server has them.

use super::server::{self, Bytes, Record, RequestFailure};
use crate::components::dialog::Dialog;
use crate::context::{Pace, use_run};
use partitura_engine::sim::RealRecordLocation;
use partitura_format::counted;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The dialog that shows the key, value and headers of a real client's record, after a click on that record.
#[partitura_component::component]
pub fn RealRecordDialog() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let locations = &page.layout.real_records;
    let names = page.playback.run().world().names();
    if locations.is_empty() {
        return Html::default();
    }
    let on_close = context.on_change(|page, ()| page.layout.real_records.clear());
    html! {
        <Dialog title="A real record" id="real-record" {on_close}>
            for location in locations.iter().copied() {
                <h3>{ format!("{}, offset {}", names.partition(location.partition), location.offset) }</h3>
                <Content {location} />
            }
        </Dialog>
    }
}

#[derive(PartialEq, Properties)]
struct ContentProps {
    location: RealRecordLocation,
}

/// Fetches the record at `location` from the server, and shows its key, value and headers.
#[partitura_component::component]
fn Content(&ContentProps { location }: &ContentProps) -> Html {
    let answer = use_state(|| None::<Result<Record, String>>);
    use_effect_with(location, {
        let answer = answer.clone();
        move |_| {
            spawn_local(async move {
                let record = server::record(location.payload).await;
                answer.set(Some(record.map_err(RequestFailure::message)));
            });
        }
    });
    let record = match &*answer {
        None => return html! { <p>{ "Asking the server…" }</p> },
        Some(Err(why)) => return html! { <p>{ why }</p> },
        Some(Ok(record)) => record,
    };
    let headers = record.headers.iter().map(|header| {
        let name = header.name.as_ref().map_or("", content);
        row(&format!("Header {name}"), header.value.as_ref())
    });
    html! {
        <dl class="live-record">
            { row("Key", record.key.as_ref()) }
            { row("Value", record.value.as_ref()) }
            { for headers }
        </dl>
    }
}

fn content(bytes: &Bytes) -> &str {
    bytes.text.as_deref().or(bytes.base64.as_deref()).unwrap_or_default()
}

fn row(name: &str, bytes: Option<&Bytes>) -> Html {
    let about = |bytes: &Bytes| counted(bytes.bytes, "byte") + if bytes.text.is_some() { "" } else { ", in Base64" };
    html! {
        <>
            <dt>{ name }<small>{ bytes.map_or_default(about) }</small></dt>
            <dd><pre translate="no">{ bytes.map_or("null", content) }</pre></dd>
        </>
    }
}
