//! HTTP requests to the `partitura serve` process that served this page.

use super::token;
use gloo::net::http::{Request, RequestBuilder, Response};
use partitura_engine::base::Micros;
use partitura_engine::log::PayloadId;
use serde::Deserialize;

/// The HTTP status of a request without a valid token.
const UNAUTHORIZED: u16 = 401;
/// The HTTP status of a request that its token does not allow.
const FORBIDDEN: u16 = 403;

/// Why a request to the server has failed.
pub(super) enum RequestFailure {
    /// The page has no token, or one of an earlier server.
    NoToken,
    /// The page has asked for a change with the read-only token.
    ReadOnly,
    /// The server's error message, or why its response is missing or unreadable.
    Other(String),
}

impl RequestFailure {
    /// Returns the text for the user.
    pub(super) fn message(self) -> String {
        match self {
            Self::NoToken => "This page needs a token. Open the whole link that partitura serve has printed, or ask \
                              whoever runs it for the current read-only link."
                .to_owned(),
            Self::ReadOnly => "This link is read-only. To change the cluster, ask whoever runs the server.".to_owned(),
            Self::Other(message) => message,
        }
    }
}

impl From<gloo::net::Error> for RequestFailure {
    fn from(error: gloo::net::Error) -> Self {
        Self::Other(error.to_string())
    }
}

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
    match token::current() {
        Some(token) => request.header("Authorization", &format!("Bearer {token}")),
        None => request,
    }
}

async fn get(path: &str) -> Result<Response, RequestFailure> {
    let sent = token::current();
    let response = check_response(with_token(Request::get(path)).send().await).await;
    if let (Err(RequestFailure::NoToken), Some(sent)) = (&response, sent) {
        token::forget(&sent);
    }
    response
}

/// Returns the response if it is successful.
async fn check_response(sent: Result<Response, gloo::net::Error>) -> Result<Response, RequestFailure> {
    #[derive(Deserialize)]
    struct Refusal {
        error: String,
    }
    let silent = || "The server does not answer.".to_owned();
    match sent {
        Ok(response) if response.ok() => Ok(response),
        Ok(response) if response.status() == UNAUTHORIZED => Err(RequestFailure::NoToken),
        Ok(response) => {
            let message = response
                .json()
                .await
                .map_or_else(|_| silent(), |Refusal { error }| error);
            Err(RequestFailure::Other(message))
        }
        Err(_) => Err(RequestFailure::Other(silent())),
    }
}

pub(super) async fn journal(from: u64) -> Result<JournalChunk, RequestFailure> {
    let response = get(&format!("/api/journal?from={from}")).await?;
    let header = |name| response.headers().get(name);
    let not_served = || RequestFailure::Other("This page does not come from partitura serve.".to_owned());
    Ok(JournalChunk {
        run: header("partitura-run").ok_or_else(not_served)?,
        complete_until_us: header("partitura-complete-until-us").and_then(|text| text.parse().ok()),
        ended: header("partitura-journal-ended"),
        bytes: response.binary().await?,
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

pub(super) async fn act(action: String) -> Result<(), RequestFailure> {
    match with_token(Request::post("/api/actions")).body(action)?.send().await {
        // The page could read the journal, so its origin is not the reason.
        Ok(response) if response.status() == FORBIDDEN => Err(RequestFailure::ReadOnly),
        sent => check_response(sent).await.map(drop),
    }
}

pub(super) async fn record((payload, offset_delta): (PayloadId, u32)) -> Result<Record, RequestFailure> {
    let response = get(&format!("/api/records/{}/{offset_delta}", payload.0)).await?;
    Ok(response.json().await?)
}
