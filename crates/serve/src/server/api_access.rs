//! Access control for the HTTP API. Programs and the server's own page may use it, but other web pages may not.

use crate::ServeError;
use axum::http::{HeaderMap, header};
use std::net::IpAddr;

/// The access rules of the HTTP API: the server's advertised host, and the token that actions from other machines need.
#[derive(Debug)]
pub(super) struct ApiAccess {
    advertised_host: Option<String>,
    token: String,
}

impl ApiAccess {
    /// Without a `token`, a random one is generated.
    pub(super) fn new(advertised_host: Option<String>, token: Option<String>) -> Result<Self, ServeError> {
        let token = token.map_or_else(crate::random_text, Ok)?;
        // The token travels in the page's URL and in an HTTP header.
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        if token.is_empty() || !token.bytes().all(is_allowed) {
            return Err(ServeError::InvalidInput(
                "the token must consist of letters, digits, - and _".to_owned(),
            ));
        }
        Ok(Self { advertised_host, token })
    }

    pub(super) fn token(&self) -> &str {
        &self.token
    }

    /// Rejects cross-origin browser requests, and requests for a host name that a stranger could control.
    pub(super) fn check_page(&self, headers: &HeaderMap) -> Result<(), &'static str> {
        let value = |name| headers.get(name).map(|value| value.to_str().unwrap_or_default());
        let host = value(header::HOST.as_str()).unwrap_or_default();
        let name = host
            .rsplit_once(':')
            .filter(|(_, port)| port.parse::<u16>().is_ok())
            .map_or(host, |(name, _)| name);
        // A stranger can point their own host name at this server (DNS rebinding), but cannot do so with an IP address.
        let is_address = name.trim_matches(['[', ']']).parse::<IpAddr>().is_ok();
        let mut own_names = ["localhost"].into_iter().chain(self.advertised_host.as_deref());
        if !is_address && !own_names.any(|own| own.eq_ignore_ascii_case(name)) {
            return Err("this server does not have that host name: use its address, or see --advertise");
        }
        // Programs send neither header. `Sec-Fetch-Site: none` means that the user has opened the URL themselves.
        let is_own = value(header::ORIGIN.as_str()).is_none_or(|origin| origin.strip_prefix("http://") == Some(host))
            && value("sec-fetch-site").is_none_or(|site| matches!(site, "same-origin" | "none"));
        if !is_own {
            return Err("another web page must not use this server");
        }
        Ok(())
    }

    /// Whether the peer may cause faults: only from this machine, or with the token. Reading is open to all, as in a
    /// classroom.
    pub(super) fn may_act(&self, peer: IpAddr, headers: &HeaderMap) -> bool {
        let given = headers
            .get(header::AUTHORIZATION)
            .and_then(|value| value.to_str().ok()?.strip_prefix("Bearer "));
        peer.to_canonical().is_loopback() || given == Some(&self.token)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn headers(all: &[(&'static str, &str)]) -> HeaderMap {
        all.iter()
            .map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap()))
            .collect()
    }

    #[test]
    fn only_programs_and_the_own_page_get_in() {
        let visitors = ApiAccess::new(Some("teacher".to_owned()), None).unwrap();
        let gets_in = |all: &[_]| visitors.check_page(&headers(all)).is_ok();
        assert!(
            ["localhost:9192", "127.0.0.1:9192", "[::1]:9192", "Teacher"]
                .iter()
                .all(|host| gets_in(&[("host", host)]))
        );
        assert!(gets_in(&[
            ("host", "localhost:9192"),
            ("origin", "http://localhost:9192"),
            ("sec-fetch-site", "same-origin")
        ]));
        assert!(!gets_in(&[("host", "example.org:9192")]));
        assert!(!gets_in(&[
            ("host", "localhost:9192"),
            ("origin", "http://localhost:3000")
        ]));
        assert!(!gets_in(&[("host", "localhost:9192"), ("sec-fetch-site", "same-site")]));
    }

    #[test]
    fn a_chosen_token_works_and_cannot_be_empty() {
        let with = |token: &str| ApiAccess::new(None, Some(token.to_owned()));
        let request = headers(&[("authorization", "Bearer class-7")]);
        assert!(with("class-7").unwrap().may_act([192, 0, 2, 7].into(), &request));
        assert!(!with("class-8").unwrap().may_act([192, 0, 2, 7].into(), &request));
        assert!(with("").is_err() && with("a;b").is_err());
    }

    #[test]
    fn another_machine_needs_the_token_to_act() {
        let visitors = ApiAccess::new(None, None).unwrap();
        let other = IpAddr::from([192, 0, 2, 7]);
        assert!(visitors.may_act([127, 0, 0, 1].into(), &headers(&[])));
        assert!(!visitors.may_act(other, &headers(&[("authorization", "Bearer wrong")])));
        assert!(visitors.may_act(
            other,
            &headers(&[("authorization", &format!("Bearer {}", visitors.token()))])
        ));
    }
}
