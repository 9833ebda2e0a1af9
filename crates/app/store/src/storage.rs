//! The place where a store keeps its text.

use std::cell::RefCell;
use std::rc::Rc;

/// A key-value store of strings, such as a browser's `localStorage`.
pub trait Storage {
    /// Returns all keys, including those of other apps on the same site.
    fn keys(&self) -> Vec<String>;
    /// Returns the text under a key.
    fn get(&self, key: &str) -> Option<String>;
    /// Stores a text. Returns `false`, and changes nothing, if the storage is full or blocked.
    fn set(&self, key: &str, text: &str) -> bool;
    /// Removes a key, if it is there.
    fn remove(&self, key: &str);
}

/// A [`Storage`] in memory. Clones share their content, as the tabs of a browser do.
#[derive(Debug, Clone, Default)]
pub struct MemoryStorage(Rc<RefCell<Vec<(String, String)>>>);

impl FromIterator<(String, String)> for MemoryStorage {
    fn from_iter<I: IntoIterator<Item = (String, String)>>(entries: I) -> Self {
        Self(Rc::new(RefCell::new(entries.into_iter().collect())))
    }
}

impl Storage for MemoryStorage {
    fn keys(&self) -> Vec<String> {
        self.0.borrow().iter().map(|(key, _)| key.clone()).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        let entries = self.0.borrow();
        let found = entries.iter().find(|(known, _)| known == key);
        found.map(|(_, text)| text.clone())
    }

    fn set(&self, key: &str, text: &str) -> bool {
        self.remove(key);
        self.0.borrow_mut().push((key.to_owned(), text.to_owned()));
        true
    }

    fn remove(&self, key: &str) {
        self.0.borrow_mut().retain(|(known, _)| known != key);
    }
}
