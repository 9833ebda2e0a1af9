//! The page's only way to the browser's storage. The rules are in `partitura_store`.

mod progress_file;
mod web_storage;

pub use progress_file::{load_progress, save_progress};

use crate::browser::{request_persistent_storage, set_panic_store};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::window;
use partitura_store::{ContinueLink, Entry, LOCAL_FORMATS, SESSION_FORMATS, Store, StoreStatus};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use web_storage::WebStorage;
use yew::prelude::*;
use yewdux::{use_dispatch, use_selector};

/// Safari's rule, for the pages on which work has to last.
pub const SAFARI_LIMIT: &str = "Safari deletes a site's data after 7 days without a visit.";

thread_local! {
    static LOCAL: RefCell<Store> = RefCell::new(Store::open(WebStorage::local(), LOCAL_FORMATS));
    static SESSION: RefCell<Store> = RefCell::new(Store::open(WebStorage::session(), SESSION_FORMATS));
    static ON_CHANGE: RefCell<Callback<()>> = RefCell::default();
    static HAS_ASKED_TO_PERSIST: Cell<bool> = const { Cell::new(false) };
}

/// Counts the changes of the store, so that components follow them.
#[derive(Default, Clone, PartialEq, yewdux::Store)]
struct StoreChanges(u64);

fn with_store_of<T: Entry, R>(use_store: impl FnOnce(&mut Store) -> R) -> R {
    let is_local = LOCAL.with_borrow(Store::holds::<T>);
    let store = if is_local { &LOCAL } else { &SESSION };
    store.with_borrow_mut(use_store)
}

/// Returns a stored value. A component that shows it needs [`use_stored`].
pub fn read<T: Entry>() -> T {
    with_store_of::<T, _>(|store| store.read())
}

/// Changes a stored value, and writes it at once. `change` must not use the store.
pub fn change<T: Entry>(change: impl FnOnce(&mut T)) {
    change_boxed(Box::new(change));
}

/// The page's download has this once for each entry, and not for each caller.
#[inline(never)]
fn change_boxed<T: Entry>(change: Box<dyn FnOnce(&mut T) + '_>) {
    with_store_of::<T, _>(|store| store.change(change));
    notify();
}

/// Like [`change`], but leaves the value as it was if the browser refuses the write. Returns whether it took it.
pub fn try_change<T: Entry>(attempt: impl FnOnce(&mut T)) -> bool {
    let is_saved = with_store_of::<T, _>(|store| {
        store.change(attempt);
        let is_saved = store.is_saved::<T>();
        store.discard_unsaved::<T>();
        is_saved
    });
    notify();
    is_saved
}

fn notify() {
    // Firefox asks the user, so the request waits until there is something to lose.
    if LOCAL.with_borrow(Store::has_progress) && !HAS_ASKED_TO_PERSIST.replace(true) {
        request_persistent_storage();
    }
    ON_CHANGE.with_borrow(Callback::clone).emit(());
}

fn status() -> StoreStatus {
    LOCAL.with_borrow(Store::status)
}

/// Records that the user has been told what was set aside.
pub fn acknowledge_set_aside() {
    LOCAL.with_borrow_mut(Store::acknowledge_set_aside);
    notify();
}

/// Returns what the user must know about the store. The calling component is rendered again when that changes.
#[hook]
pub fn use_status() -> Rc<StoreStatus> {
    use_selector(|_: &StoreChanges| status())
}

/// Returns a stored value. The calling component is rendered again when it changes, also in another tab.
#[hook]
pub fn use_stored<T: Entry>() -> Rc<T> {
    use_selector(|_: &StoreChanges| read::<T>())
}

/// Like [`use_stored`], but renders again only when the result of `part` changes.
#[hook]
pub fn use_stored_part<T: Entry, R: PartialEq + 'static>(part: fn(T) -> R) -> Rc<R> {
    use_selector(move |_: &StoreChanges| part(read()))
}

/// Whether a value will still be there after a reload, as the page shows it.
#[hook]
pub fn use_is_saved<T: Entry>() -> bool {
    *use_selector(|_: &StoreChanges| WebStorage::local().is_allowed() && LOCAL.with_borrow(Store::is_saved::<T>))
}

/// Connects the store to the page: follows other tabs, and asks before unsaved work is lost.
#[hook]
pub fn use_store_events() {
    let changes = use_dispatch::<StoreChanges>();
    use_effect_with((), move |()| {
        ON_CHANGE.set(changes.reduce_mut_callback(|changes| changes.0 += 1));
        // A page in the browser's back/forward cache misses the storage events.
        let syncing = ["storage", "pageshow"].map(|event| {
            EventListener::new(&window(), event, |_| {
                LOCAL.with_borrow_mut(Store::sync);
                notify();
            })
        });
        let options = EventListenerOptions::enable_prevent_default();
        let leaving = EventListener::new_with_options(&window(), "beforeunload", options, |event| {
            LOCAL.with_borrow_mut(Store::sync);
            if status().has_unsaved_work {
                event.prevent_default();
            }
        });
        notify();
        move || drop((syncing, leaving))
    });
}

/// Opens the store, and lends it to the dialog after a panic. That may have happened in the middle of a change.
pub fn open() {
    LOCAL.with(|_| {});
    let is_saved = || LOCAL.with(|store| store.try_borrow().is_ok_and(|store| store.status().unsaved.is_empty()));
    let offer_run = |link: String| {
        let text = "your last run".to_owned();
        LOCAL.with(|store| {
            if let Ok(mut store) = store.try_borrow_mut() {
                store.change(|open| *open = Some(ContinueLink { link, text }));
            }
        });
    };
    set_panic_store(
        &Closure::<dyn Fn() -> bool>::new(is_saved).into_js_value(),
        &Closure::<dyn Fn(String)>::new(offer_run).into_js_value(),
    );
}
