//! The jobs and their replies as messages. Both sides are built from the same source, so each can read the other's.

use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::JsCast;
use web_sys::js_sys::Uint8Array;
use web_sys::{Event, MessageEvent};

pub(super) fn write(value: &impl Serialize) -> Uint8Array {
    let bytes = postcard::to_vec(value).expect("invariant message-is-serializable");
    Uint8Array::from(&*bytes)
}

pub(super) fn read<T: DeserializeOwned>(event: &Event) -> T {
    let bytes: Uint8Array = event.unchecked_ref::<MessageEvent>().data().unchecked_into();
    postcard::from_bytes(&bytes.to_vec()).expect("invariant message-is-of-this-build")
}
