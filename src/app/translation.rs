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
        self.forget_rewritten(records);
        self.remove_all_copies(records);

        let translated = targets_with_translation(records, MutationRecord::added_nodes);
        // Backwards, so that the next sibling of each removed node is in place again.
        for record in records.iter().rev() {
            let Some(target) = record.target() else { continue };
            if translated.has(&target) {
                self.put_back(&target, record, observer);
            } else if let Some(element) = changed_by_yew(target) {
                self.restore(&element);
            }
        }
    }

    /// Forgets the old text of each node that Yew has given a new one.
    fn forget_rewritten(&self, records: &[MutationRecord]) {
        for text in records.iter().filter_map(MutationRecord::target).filter(is_text) {
            self.0.delete(key(&text));
        }
    }

    /// Removes the copies from each element that has lost a translation.
    fn remove_all_copies(&self, records: &[MutationRecord]) {
        let reverted = targets_with_translation(records, MutationRecord::removed_nodes);
        for record in records {
            if let Some(target) = record.target().filter(|target| reverted.has(target)) {
                self.remove_copies(&target, record);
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

/// Returns the targets of the records that have a translation among their added nodes, or their removed ones.
fn targets_with_translation(records: &[MutationRecord], changed: fn(&MutationRecord) -> NodeList) -> Set {
    let targets = Set::new(&JsValue::UNDEFINED);
    for record in records {
        if let Some(target) = record.target()
            && nodes(&changed(record)).iter().any(is_translation)
        {
            targets.add(&target);
        }
    }
    targets
}

/// Returns the element whose content a mutation of `target` has changed. `None` if the browser has filled a translation.
fn changed_by_yew(target: Node) -> Option<Node> {
    let parent = target.parent_node();
    if is_translation(&target) || parent.as_ref().is_some_and(is_translation) {
        None
    } else if is_text(&target) {
        parent
    } else {
        Some(target)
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
