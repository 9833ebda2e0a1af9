//! HTTP requests to the `partitura serve` process that served this page.

use crate::context::address;
use gloo::net::http::{Request, RequestBuilder, Response};
use partitura_engine::base::Micros;
use partitura_engine::log::PayloadId;
use serde::Deserialize;

/// A chunk of the server's journal.
pub(super) struct JournalChunk {
    /// The id of the server's run, which changes when the server restarts.
    pub(super) run: String,
    pub(super) bytes: Vec<u8>,
    /// The virtual time up to which the journal is complete. `None` unless `bytes` reach the journal's end.
    pub(super) complete_until_us: Option<Micros>,
    /// The reason why the server has stopped writing the journal.
    pub(super) ended: Option<String>,
}

/// A record as its client has written it.
#[derive(Clone, PartialEq, Deserialize)]
pub(super) struct Record {
    pub(super) key: Option<Bytes>,
    pub(super) value: Option<Bytes>,
    pub(super) headers: Vec<Header>,
}

#[derive(Clone, PartialEq, Deserialize)]
pub(super) struct Header {
    pub(super) name: Option<Bytes>,
    pub(super) value: Option<Bytes>,
}

/// The bytes of a key, value or header: as text if they are UTF-8, and otherwise as Base64.
#[derive(Clone, PartialEq, Deserialize)]
pub(super) struct Bytes {
    pub(super) bytes: u64,
    pub(super) text: Option<String>,
    pub(super) base64: Option<String>,
}

fn with_token(request: RequestBuilder) -> RequestBuilder {
    match address::live_token() {
        Some(token) => request.header("Authorization", &format!("Bearer {token}")),
        None => request,
    }
}

async fn get(path: &str) -> Result<Response, String> {
    check_response(with_token(Request::get(path)).send().await).await
}

/// Returns the response if it is successful. Otherwise `Err` has the server's error message, or says that the server
/// does not respond.
async fn check_response(sent: Result<Response, gloo::net::Error>) -> Result<Response, String> {
    #[derive(Deserialize)]
    struct Refusal {
        error: String,
    }
    let silent = || "The server does not answer.".to_owned();
    match sent {
        Ok(response) if response.ok() => Ok(response),
        Ok(response) => Err(response
            .json()
            .await
            .map_or_else(|_| silent(), |Refusal { error }| error)),
        Err(_) => Err(silent()),
    }
}

pub(super) async fn journal(from: u64) -> Result<JournalChunk, String> {
    let response = get(&format!("/api/journal?from={from}")).await?;
    let header = |name| response.headers().get(name);
    Ok(JournalChunk {
        run: header("partitura-run").ok_or("This page does not come from partitura serve.")?,
        complete_until_us: header("partitura-complete-until-us").and_then(|text| text.parse().ok()),
        ended: header("partitura-journal-ended"),
        bytes: response.binary().await.map_err(|error| error.to_string())?,
    })
}

/// The value for `bootstrap.servers`.
pub(super) async fn bootstrap() -> Option<String> {
    #[derive(Deserialize)]
    struct Status {
        bootstrap: String,
    }
    let status: Status = get("/api/status").await.ok()?.json().await.ok()?;
    Some(status.bootstrap)
}

pub(super) async fn act(action: String) -> Result<(), String> {
    let request = with_token(Request::post("/api/actions")).body(action);
    check_response(request.map_err(|error| error.to_string())?.send().await)
        .await
        .map(drop)
}

pub(super) async fn record((payload, offset_delta): (PayloadId, u32)) -> Result<Record, String> {
    let response = get(&format!("/api/records/{}/{offset_delta}", payload.0)).await?;
    response.json().await.map_err(|error| error.to_string())
}
