//! The page and the HTTP API. `docs/reference/serve.md` describes each path.

use super::api_access::{AccessDenied, ApiAccess};
use super::control::Control;
use super::ports::Ports;
use crate::{ActionError, Condition, ErrorInjection, Gateway, ServeError};
use axum::extract::{ConnectInfo, DefaultBodyLimit, Path, Query, Request, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{any, get, post};
use axum::{Json, Router};
use partitura_engine::log::PayloadId;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tower_http::services::ServeDir;

/// The maximum number of journal bytes in one response.
const JOURNAL_BYTES: u64 = 1_000_000;
/// The timeout of `/api/wait` if the request has no `timeout_ms`. Detecting a dead leader or member takes up to 45 s.
const WAIT_MS: u64 = 60_000;

struct Api {
    control: Control,
    visitors: ApiAccess,
}

impl Api {
    /// Runs `call` in the loop of the cluster.
    async fn ask<R: IntoResponse>(&self, call: impl FnOnce(&mut Gateway, &Ports) -> R + Send + 'static) -> Response {
        or_ended(
            self.control
                .ask(|gateway, ports| call(gateway, ports).into_response())
                .await,
        )
    }
}

fn or_ended(response: Option<impl IntoResponse>) -> Response {
    response.map_or_else(
        || failure(StatusCode::SERVICE_UNAVAILABLE, "the server ends"),
        IntoResponse::into_response,
    )
}

/// The value as JSON, or the error with this status.
fn or_failure(status: StatusCode, result: Result<impl serde::Serialize, ServeError>) -> Response {
    result.map_or_else(
        |why| failure(status, &why.to_string()),
        |value| Json(value).into_response(),
    )
}

/// Parses the body as JSON, whatever its `Content-Type`, because `curl -d` labels it as form data.
fn read<T: DeserializeOwned>(body: &str) -> Result<T, String> {
    serde_json::from_str(body).map_err(|error| error.to_string())
}

fn failure(status: StatusCode, message: &str) -> Response {
    (status, Json(json!({ "error": message }))).into_response()
}

/// Returns the routes of the HTTP API and the page. `visitors` decides who may use the API. `page` is a folder to serve
/// instead of the built-in page.
pub(super) fn router(control: Control, visitors: ApiAccess, page: Option<PathBuf>) -> Router {
    let api = Arc::new(Api { control, visitors });
    let router = Router::new()
        .route("/api/actions", post(act))
        .route("/api/errors", post(inject_error))
        .route("/api/reset", post(reset))
        .route("/api/wait", post(wait))
        .route("/api/status", get(status))
        .route("/api/verdict", get(verdict))
        .route("/api/journal", get(journal))
        .route("/api/records/{payload}/{place}", get(record))
        .route(
            "/api/{*other}",
            any(async || (StatusCode::NOT_FOUND, "the API has no such path")),
        )
        .layer(DefaultBodyLimit::max(64 << 10))
        .route_layer(middleware::map_response(with_json_error))
        // A layer covers only the routes above it. The page's files below are public, and contain nothing of the run.
        .route_layer(middleware::from_fn_with_state(api.clone(), only_with_token))
        .route_layer(middleware::from_fn_with_state(api.clone(), only_own_page))
        .with_state(api);
    let router = match page {
        Some(folder) => router.fallback_service(ServeDir::new(folder)),
        None => router.fallback(get(super::page::file)),
    };
    router.layer(middleware::map_response(async |mut response: Response| {
        // Forbid framing, or another page could trick the user into clicking on a fault.
        let security_headers = [
            ("x-frame-options", "DENY"),
            ("x-content-type-options", "nosniff"),
            ("cross-origin-resource-policy", "same-origin"),
            ("cache-control", "no-cache"),
        ];
        for (name, value) in security_headers {
            response.headers_mut().insert(name, HeaderValue::from_static(value));
        }
        response
    }))
}

/// Converts the web framework's plain error responses to this API's JSON error format.
async fn with_json_error(response: Response) -> Response {
    let status = response.status();
    let kind = response.headers().get(header::CONTENT_TYPE);
    if status.is_success() || kind.is_some_and(|kind| kind == "application/json") {
        return response;
    }
    let text = axum::body::to_bytes(response.into_body(), 64 << 10)
        .await
        .unwrap_or_default();
    match str::from_utf8(&text) {
        Ok(text) if !text.is_empty() => failure(status, text),
        _ => failure(status, status.canonical_reason().unwrap_or_default()),
    }
}

async fn only_own_page(State(api): State<Arc<Api>>, request: Request, next: Next) -> Response {
    match api.visitors.check_page(request.headers()) {
        Ok(()) => next.run(request).await,
        Err(why) => failure(StatusCode::FORBIDDEN, why),
    }
}

async fn only_with_token(
    State(api): State<Arc<Api>>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    request: Request,
    next: Next,
) -> Response {
    match api.visitors.check_token(peer.ip(), request.method(), request.headers()) {
        Ok(()) => next.run(request).await,
        Err(AccessDenied::NoToken) => {
            let why = "this request needs a token from the links that the server has printed: send it as \
                       Authorization: Bearer TOKEN";
            let challenge = [(header::WWW_AUTHENTICATE, "Bearer")];
            (challenge, failure(StatusCode::UNAUTHORIZED, why)).into_response()
        }
        Err(AccessDenied::ReadOnly) => failure(
            StatusCode::FORBIDDEN,
            "this token is read-only: use the one in the server's ready line",
        ),
    }
}

async fn act(State(api): State<Arc<Api>>, action: String) -> Response {
    let response = api.control.change(move |gateway| match gateway.act(action.trim()) {
        Ok(()) => Json(json!({ "done": action.trim() })).into_response(),
        Err(ActionError::Invalid(why)) => failure(StatusCode::BAD_REQUEST, &why),
        Err(ActionError::NotNow(why)) => {
            failure(StatusCode::CONFLICT, &format!("{} is not done: {why}", action.trim()))
        }
    });
    or_ended(response.await)
}

/// Echoes an injection. Warns if a real broker could have stored the write before it sent that error.
fn confirmation(injection: &ErrorInjection) -> serde_json::Value {
    let mut body = json!(injection);
    if injection.request == "Produce"
        && ["NOT_ENOUGH_REPLICAS_AFTER_APPEND", "REQUEST_TIMED_OUT"].contains(&injection.error.as_str())
    {
        body["note"] = json!("an injected error stores nothing; to test for duplicates, use the action lose-answer");
    }
    body
}

async fn inject_error(State(api): State<Arc<Api>>, body: String) -> Response {
    let inject = move |gateway: &mut Gateway, _: &Ports| {
        let accepted = read(&body)
            .map_err(ServeError::InvalidInput)
            .and_then(|injection: ErrorInjection| gateway.inject_error(injection.clone()).map(|()| injection));
        or_failure(
            StatusCode::BAD_REQUEST,
            accepted.map(|injection| confirmation(&injection)),
        )
    };
    api.ask(inject).await
}

async fn reset(State(api): State<Arc<Api>>) -> Response {
    let verdict = api.control.reset().await;
    or_ended(verdict.map(|verdict| or_failure(StatusCode::INTERNAL_SERVER_ERROR, verdict)))
}

/// Responds once a condition holds. The body is the condition as JSON, with an optional `timeout_ms`.
async fn wait(State(api): State<Arc<Api>>, body: String) -> Response {
    let asked = read(&body).and_then(|mut fields: Map<String, Value>| {
        let limit_ms = fields.remove("timeout_ms").map_or(Some(WAIT_MS), |ms| ms.as_u64());
        let condition: Condition = serde_json::from_value(fields.into()).map_err(|error| error.to_string())?;
        Ok((condition, limit_ms.ok_or("timeout_ms: it must be a whole number")?))
    });
    let (condition, limit_ms) = match asked {
        Ok(asked) => asked,
        Err(why) => return failure(StatusCode::BAD_REQUEST, &why),
    };
    // A timeout gives 409, because some clients retry a request after a 408.
    let done = |result: Result<(), _>| or_failure(StatusCode::CONFLICT, result.map(|()| json!({ "done": true })));
    // The wait returns `None` if the server stops first.
    or_ended(
        api.control
            .wait(&condition, Duration::from_millis(limit_ms))
            .await
            .map(done),
    )
}

async fn status(State(api): State<Arc<Api>>) -> Response {
    api.ask(|gateway, ports| Json(super::status::status(gateway, ports)))
        .await
}

async fn verdict(State(api): State<Arc<Api>>) -> Response {
    api.ask(|gateway, _| Json(gateway.verdict())).await
}

#[derive(Deserialize)]
struct Position {
    #[serde(default)]
    from: u64,
}

/// Returns a chunk of the journal, starting at the byte `from`. The headers say why the journal has ended, if it has,
/// or else up to which time it is complete, if this is its last chunk.
async fn journal(State(api): State<Arc<Api>>, Query(Position { from }): Query<Position>) -> Response {
    let answer = move |gateway: &mut Gateway, _: &Ports| {
        let bytes = match gateway.journal(from, JOURNAL_BYTES) {
            Ok(bytes) => bytes,
            Err(error) => {
                return failure(
                    StatusCode::INTERNAL_SERVER_ERROR,
                    &format!("the journal cannot be read: {error}"),
                );
            }
        };
        let world = gateway.world();
        let journal = &gateway.storage.journal;
        let mut headers = HeaderMap::new();
        // The start time serves as the id of the run, so that the page notices a restart.
        headers.insert("partitura-run", world.setup().start_ms.into());
        if let Some(why) = journal.ended().and_then(|why| why.parse().ok()) {
            headers.insert("partitura-journal-ended", why);
        } else if from.saturating_add(bytes.len() as u64) >= journal.bytes() {
            // More inputs can arrive in the current microsecond, so the journal is complete only up to the previous
            // one.
            headers.insert("partitura-complete-until-us", world.now().saturating_sub(1).into());
        }
        (headers, bytes).into_response()
    };
    api.ask(answer).await
}

async fn record(State(api): State<Arc<Api>>, Path((payload, index)): Path<(u64, u32)>) -> Response {
    let answer =
        move |gateway: &mut Gateway, _: &Ports| match gateway.storage.payloads.record(PayloadId(payload), index) {
            Some(record) => Json(record).into_response(),
            None => failure(StatusCode::NOT_FOUND, "there is no such record"),
        };
    api.ask(answer).await
}

#[cfg(test)]
mod tests;
