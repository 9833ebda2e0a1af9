//! Keeps the page alive and up to date while a browser translates it.
//!
//! Chrome puts a `<font>` in place of each text node. Yew would go on writing to the detached node, and panic when it
//! inserts something in front of it. So each such node is put back beside its translation, empty. As soon as Yew changes
//! anything in that element, its translations are removed and its texts return. The browser then translates them again.

use gloo::utils::body;
use wasm_bindgen::prelude::*;
use web_sys::js_sys::{Array, Object, Set, WeakMap};
use web_sys::{MutationObserver, MutationObserverInit, MutationRecord, Node, NodeList};

/// Watches the page for as long as it is open.
pub(super) fn watch() {
    let originals = Originals(WeakMap::new());
    let mut was_translated = false;
    let on_mutations = move |records: Array, observer: MutationObserver| {
        // Most pages are never translated, and have mutations in each frame.
        was_translated = was_translated || matches!(body().query_selector("font"), Ok(Some(_)));
        if was_translated {
            let records = Vec::from_iter(records.iter().map(MutationRecord::unchecked_from_js));
            originals.follow(&records, &observer);
            // The mutations that this has caused are no news.
            observer.take_records();
        }
    };
    let on_mutations = Closure::<dyn FnMut(Array, MutationObserver)>::new(on_mutations).into_js_value();
    let options = MutationObserverInit::new();
    options.set_child_list(true);
    options.set_subtree(true);
    if let Ok(observer) = MutationObserver::new(on_mutations.unchecked_ref()) {
        _ = observer.observe_with_options(&body(), &options);
    }
}

/// The text that each emptied node had.
struct Originals(WeakMap);

impl Originals {
    fn follow(&self, records: &[MutationRecord], observer: &MutationObserver) {
        // The elements that have gained a translation, and those that have lost one.
        let translated = Set::new(&JsValue::UNDEFINED);
        let reverted = Set::new(&JsValue::UNDEFINED);
        for record in records {
            let Some(target) = record.target() else { continue };
            if nodes(&record.added_nodes()).iter().any(is_translation) {
                translated.add(&target);
            }
            if nodes(&record.removed_nodes()).iter().any(is_translation) {
                reverted.add(&target);
            }
            // Yew has written a new text, which the old one must not replace.
            if is_text(&target) {
                self.0.delete(key(&target));
            }
        }

        for record in records {
            if let Some(target) = record.target().filter(|target| reverted.has(target)) {
                self.remove_copies(&target, record);
            }
        }

        // Backwards, so that the next sibling of each removed node is in place again.
        for record in records.iter().rev() {
            let Some(target) = record.target() else { continue };
            if translated.has(&target) {
                self.put_back(&target, record, observer);
            } else if target.parent_element().is_some_and(|parent| is_translation(&parent)) || is_translation(&target) {
                // The browser fills its own elements.
            } else if is_text(&target) {
                self.restore(&target.parent_node().unwrap_or(target));
            } else {
                self.restore(&target);
            }
        }
    }

    /// Returns the text nodes that `record` has removed to `parent`, without their text.
    fn put_back(&self, parent: &Node, record: &MutationRecord, observer: &MutationObserver) {
        let next = record.next_sibling();
        let next = next.filter(|next| next.parent_node().as_ref() == Some(parent));
        let options = MutationObserverInit::new();
        options.set_character_data(true);
        for text in nodes(&record.removed_nodes()) {
            if !is_text(&text) || text.parent_node().is_some() {
                continue;
            }
            if !self.0.has(key(&text)) {
                self.0.set(key(&text), &text.node_value().into());
            }
            text.set_node_value(None);
            _ = parent.insert_before(&text, next.as_ref());
            _ = observer.observe_with_options(&text, &options);
        }
    }

    /// Removes the copies of the old texts that a browser's "Show original" adds, because the real ones return.
    fn remove_copies(&self, parent: &Node, record: &MutationRecord) {
        let is_original = |node: &Node| self.0.has(key(node));
        if !nodes(&parent.child_nodes()).iter().any(is_original) {
            return;
        }
        for copy in nodes(&record.added_nodes()) {
            if is_text(&copy) && !is_original(&copy) {
                _ = parent.remove_child(&copy);
            }
        }
    }

    /// Removes the translations among the children of `parent`, and gives its text nodes their texts again.
    fn restore(&self, parent: &Node) {
        for child in nodes(&parent.child_nodes()) {
            if is_translation(&child) {
                _ = parent.remove_child(&child);
            } else if let Some(text) = self.0.get(key(&child)).as_string() {
                child.set_node_value(Some(&text));
                self.0.delete(key(&child));
            }
        }
    }
}

fn nodes(list: &NodeList) -> Vec<Node> {
    (0..list.length()).filter_map(|index| list.item(index)).collect()
}

fn key(node: &Node) -> &Object {
    node.unchecked_ref()
}

fn is_text(node: &Node) -> bool {
    node.node_type() == Node::TEXT_NODE
}

/// The page itself has no `<font>`.
fn is_translation(node: &Node) -> bool {
    node.node_name() == "FONT"
}
