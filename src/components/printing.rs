//! Whether the browser is printing the page.

use yewdux::Store;

/// Set from `beforeprint` to `afterprint`.
#[derive(Default, PartialEq, Store)]
pub struct Printing(pub bool);
