//! SaslHandshake and SaslAuthenticate.

use super::{Context, TranslatedRequest};
use crate::security::Authentication;
use bytes::Bytes;
use kafka_protocol::messages::{
    SaslAuthenticateRequest, SaslAuthenticateResponse, SaslHandshakeRequest, SaslHandshakeResponse,
};
use partitura_engine::base::{ErrorCode, Micros};

/// Handles SaslHandshake: begins an exchange with the requested mechanism. The response lists the supported mechanisms,
/// unless no handshake is allowed now.
pub(super) fn handshake(request: SaslHandshakeRequest, cx: &mut Context) -> TranslatedRequest<SaslHandshakeResponse> {
    // After a handshake of version 0, the SASL tokens arrive without a Kafka request header.
    let has_bare_tokens = cx.version == 0;
    let begun = match cx.users.must_authenticate() {
        true => cx.state.authentication.begin(&request.mechanism, has_bare_tokens),
        false => Err(ErrorCode::IllegalSaslState),
    };
    let mechanisms = if begun == Err(ErrorCode::IllegalSaslState) {
        Vec::new()
    } else {
        Authentication::mechanisms().map(Into::into).collect()
    };
    TranslatedRequest::answered(
        SaslHandshakeResponse::default()
            .with_error_code(super::context::code(&begun))
            .with_mechanisms(mechanisms),
    )
}

/// Returns the lifetime of a SASL session (`connections.max.reauth.ms`), or 0 if sessions never expire.
fn session_us(cx: &Context) -> Micros {
    cx.world.setup().broker.max_reauth_us
}

fn step(message: &[u8], cx: &mut Context) -> Result<String, String> {
    let lifetime_us = session_us(cx);
    let ends_us = (lifetime_us > 0).then(|| cx.world.now() + lifetime_us);
    cx.state.authentication.step(message, cx.users, ends_us)
}

/// Handles SaslAuthenticate, one step of the exchange. Only the response to the last step has the session lifetime.
pub(super) fn authenticate(
    request: SaslAuthenticateRequest,
    cx: &mut Context,
) -> TranslatedRequest<SaslAuthenticateResponse> {
    let response = SaslAuthenticateResponse::default();
    let answer = if cx.state.authentication.awaits_message() {
        step(&request.auth_bytes, cx).map_err(|why| (ErrorCode::SaslAuthenticationFailed, why))
    } else {
        let why = "SaslAuthenticate request received after successful authentication";
        Err((ErrorCode::IllegalSaslState, why.to_owned()))
    };
    TranslatedRequest::answered(match answer {
        Ok(answer) if cx.state.authentication.awaits_message() => response.with_auth_bytes(answer.into()),
        Ok(answer) => response
            .with_auth_bytes(answer.into())
            .with_session_lifetime_ms((session_us(cx) / 1_000).cast_signed()),
        Err((error, why)) => response
            .with_error_code(error as i16)
            .with_error_message(Some(why.into())),
    })
}

/// Handles a raw SASL token, sent without a Kafka request header. The response cannot carry an error, so a failure just
/// closes the connection.
pub(super) fn bare(message: &[u8], cx: &mut Context) -> TranslatedRequest {
    match step(message, cx) {
        Ok(answer) => TranslatedRequest::answered(Bytes::from(
            [&(answer.len() as u32).to_be_bytes(), answer.as_bytes()].concat(),
        )),
        Err(why) => TranslatedRequest {
            then_close: Some(why),
            ..TranslatedRequest::answered(Bytes::new())
        },
    }
}
