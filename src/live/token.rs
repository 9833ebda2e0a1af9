//! The token that the page sends to its server: the full one from `#live;token=T`, or the one from `#live;read-only=T`.

use crate::context::address;
use crate::store;
use partitura_store::TabState;

/// Returns the token for the page's requests, if it has one.
pub(super) fn current() -> Option<String> {
    // A read-only link stays read-only in a tab that has had the full token.
    address::read_only_token()
        .or_else(address::live_token)
        .or_else(|| store::read::<TabState>().live_token)
}

/// Forgets a token that the server has rejected. It is from an earlier server, and the present one may need none.
pub(super) fn forget(rejected: &str) {
    store::change(|tab: &mut TabState| _ = tab.live_token.take_if(|stored| stored == rejected));
}

/// Moves the full token from the address into the tab's storage, because an address gets projected and copied. Returns
/// whether the address changes. Without storage the token stays, or the page would lose it.
pub(super) fn move_out_of_address() -> bool {
    let Some(token) = address::live_token() else {
        return false;
    };
    let is_stored = store::try_change(|tab: &mut TabState| tab.live_token = Some(token));
    if is_stored {
        address::redirect("#live");
    }
    is_stored
}
