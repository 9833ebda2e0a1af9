//! Access control for the HTTP API. Programs and the server's own page may use it, but other web pages may not. From
//! another machine, each request needs a token, and so it does from this one if the user has set a token.

use crate::ServeError;
use axum::http::{HeaderMap, Method, header};
use ring::digest::{SHA256, digest};
use std::net::IpAddr;

/// A bearer token of the HTTP API.
#[derive(Debug)]
pub(super) struct ApiToken(String);

impl ApiToken {
    /// Without a `chosen` text, a random one is generated.
    fn new(chosen: Option<String>) -> Result<Self, ServeError> {
        let text = chosen.map_or_else(crate::random_text, Ok)?;
        // The token travels in the page's URL and in an HTTP header.
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
        if text.is_empty() || !text.bytes().all(is_allowed) {
            return Err(ServeError::InvalidInput(
                "a token must consist of letters, digits, - and _".to_owned(),
            ));
        }
        Ok(Self(text))
    }

    pub(super) fn as_str(&self) -> &str {
        &self.0
    }

    /// Compares hashes, so that the time it takes does not tell how much of a guess is right.
    fn matches(&self, given: &str) -> bool {
        digest(&SHA256, self.0.as_bytes()).as_ref() == digest(&SHA256, given.as_bytes()).as_ref()
    }
}

/// Why a request may not use the HTTP API.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum AccessDenied {
    /// The request needs a token and has none, or it has an unknown one.
    NoToken,
    /// The request has the read-only token, but is not a read.
    ReadOnly,
}

/// The access rules of the HTTP API: the server's advertised host, and its two tokens.
#[derive(Debug)]
pub(super) struct ApiAccess {
    advertised_host: Option<String>,
    pub(super) full_token: ApiToken,
    read_only_token: ApiToken,
    /// Whether a request from a loopback address needs no token. A tunnel comes from one, too.
    trusts_loopback: bool,
    /// `http`, or `https` if the page has a certificate.
    pub(super) scheme: &'static str,
}

impl ApiAccess {
    /// A token that is not given is random, so neither can be derived from the other.
    pub(super) fn new(
        advertised_host: Option<String>,
        full_token: Option<String>,
        read_only_token: Option<String>,
    ) -> Result<Self, ServeError> {
        let trusts_loopback = full_token.is_none() && read_only_token.is_none();
        let full_token = ApiToken::new(full_token)?;
        let read_only_token = ApiToken::new(read_only_token)?;
        if full_token.matches(read_only_token.as_str()) {
            return Err(ServeError::InvalidInput(
                "--read-only-token must differ from --token".to_owned(),
            ));
        }
        Ok(Self {
            advertised_host,
            full_token,
            read_only_token,
            trusts_loopback,
            scheme: "http",
        })
    }

    /// Returns the link to the live page of the server at `url`, which listens on `host`.
    pub(super) fn page_link(&self, url: &str, host: IpAddr) -> String {
        if host.is_loopback() && self.trusts_loopback {
            format!("{url}/#live")
        } else {
            format!("{url}/#live;token={}", self.full_token.as_str())
        }
    }

    /// Returns the link to the live page for those who may only watch.
    pub(super) fn read_only_link(&self, url: &str) -> String {
        format!("{url}/#live;read-only={}", self.read_only_token.as_str())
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
        let is_own = value(header::ORIGIN.as_str())
            .is_none_or(|origin| origin.split_once("://") == Some((self.scheme, host)))
            && value("sec-fetch-site").is_none_or(|site| matches!(site, "same-origin" | "none"));
        if !is_own {
            return Err("another web page must not use this server");
        }
        Ok(())
    }

    /// Lets the full token and a trusted loopback address do everything, and the read-only token read. The path does not matter, so
    /// a new route is protected from the start.
    pub(super) fn check_token(&self, peer: IpAddr, method: &Method, headers: &HeaderMap) -> Result<(), AccessDenied> {
        let authorization = headers.get(header::AUTHORIZATION);
        let given = authorization.and_then(|value| {
            let (scheme, token) = value.to_str().ok()?.split_once(' ')?;
            scheme.eq_ignore_ascii_case("Bearer").then(|| token.trim())
        });
        let has = |token: &ApiToken| given.is_some_and(|given| token.matches(given));

        // This also holds on this machine, so that the read-only link changes nothing wherever it is opened.
        if has(&self.read_only_token) {
            return match *method {
                Method::GET | Method::HEAD => Ok(()),
                _ => Err(AccessDenied::ReadOnly),
            };
        }
        // Only loopback counts as this machine. A container's published port can forward from any other address, even
        // from the container's own.
        let is_trusted = self.trusts_loopback && peer.to_canonical().is_loopback() && authorization.is_none();
        if is_trusted || has(&self.full_token) {
            return Ok(());
        }
        Err(AccessDenied::NoToken)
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
        let visitors = ApiAccess::new(Some("teacher".to_owned()), None, None).unwrap();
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
    fn a_chosen_token_must_fit_in_a_link_and_differ_from_the_other() {
        let with = |full: &str, read_only: &str| ApiAccess::new(None, Some(full.into()), Some(read_only.into()));
        assert!(with("teacher_1", "class-7").is_ok());
        for (full, read_only) in [("", "a"), ("a", ""), ("a;b", "a"), ("a", "a;b"), ("a", "a")] {
            assert!(with(full, read_only).is_err(), "{full} {read_only}");
        }
    }

    #[test]
    fn each_link_has_only_its_own_token() {
        let access = ApiAccess::new(None, Some("teacher".to_owned()), Some("class".to_owned())).unwrap();
        let url = "http://localhost:9192";
        let loopback = [127, 0, 0, 1].into();
        assert_eq!(access.page_link(url, loopback), format!("{url}/#live;token=teacher"));
        let random = ApiAccess::new(None, None, None).unwrap();
        assert_eq!(random.page_link(url, loopback), format!("{url}/#live"));
        assert!(random.page_link(url, [0; 4].into()).contains(";token="));
        assert_eq!(access.read_only_link(url), format!("{url}/#live;read-only=class"));
    }

    #[test]
    fn this_machine_needs_no_token_until_one_is_set_and_never_gets_in_with_an_unknown_one() {
        let change = |tokens: [Option<&str>; 2], given: &[_]| {
            let [full, read_only] = tokens.map(|token| token.map(str::to_owned));
            let access = ApiAccess::new(None, full, read_only).unwrap();
            let results = ["127.0.0.1", "::1", "::ffff:127.0.0.1"]
                .map(|peer| access.check_token(peer.parse().unwrap(), &Method::POST, &headers(given)));
            assert_eq!(results, [results[0]; 3]);
            results[0]
        };
        assert_eq!(change([None, None], &[]), Ok(()));
        for unknown in ["Bearer earlier", "Basic YTpi", ""] {
            assert_eq!(
                change([None, None], &[("authorization", unknown)]),
                Err(AccessDenied::NoToken)
            );
        }
        assert_eq!(change([Some("teacher"), None], &[]), Err(AccessDenied::NoToken));
        assert_eq!(change([None, Some("class")], &[]), Err(AccessDenied::NoToken));
        let lower_case = [("authorization", "bearer class")];
        assert_eq!(change([None, Some("class")], &lower_case), Err(AccessDenied::ReadOnly));
    }

    #[test]
    fn the_read_only_token_does_not_follow_from_the_full_one() {
        let [one, other] = [(); 2].map(|()| ApiAccess::new(None, Some("teacher".to_owned()), None).unwrap());
        assert_ne!(one.read_only_token.as_str(), other.read_only_token.as_str());
    }
}
