//! Consecutive entries of a log, plain or packed. Replicas and the clones of a world share both forms.

use super::LogEntry;
use super::packed_entries::PackedEntries;
use crate::base::Offset;
use std::borrow::Cow;
use std::cell::{Cell, OnceCell};
use std::rc::Rc;

/// One or more consecutive entries.
#[derive(Debug, Clone)]
pub(super) struct Chunk {
    /// The first entry's offset, which a search can read without unpacking.
    pub(super) base_offset: Offset,
    storage: Storage,
}

#[derive(Debug, Clone)]
enum Storage {
    Plain(Rc<Plain>),
    Packed(Rc<PackedEntries>, Cache),
}

#[derive(Debug, Clone)]
struct Plain {
    entries: Vec<LogEntry>,
    /// Set by the first owner that packs the entries, so that the others share the result.
    packed: OnceCell<Rc<PackedEntries>>,
}

/// The unpacked entries of a packed chunk. A clone starts empty.
#[derive(Debug, Default)]
struct Cache {
    entries: OnceCell<Box<[LogEntry]>>,
    /// How often the chunk was unpacked. The entries stay for as many calls of [`Chunk::pack`] without a read, so that a
    /// reader that keeps coming back, such as a consumer that retries, soon finds them here.
    unpackings: Cell<u8>,
    /// The calls of [`Chunk::pack`] that the entries may still stay for.
    calls_left: Cell<u8>,
}

impl Clone for Cache {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl Cache {
    #[cold]
    fn read(&self, packed: &PackedEntries) -> &[LogEntry] {
        let entries = self.entries.get_or_init(|| {
            self.unpackings.update(|count| count.saturating_add(1));
            packed.unpack().into()
        });
        self.calls_left.set(self.unpackings.get());
        entries
    }
}

impl Chunk {
    /// Creates a plain chunk. `entries` must not be empty.
    pub(super) fn new(entries: Vec<LogEntry>) -> Self {
        let packed = OnceCell::new();
        Self {
            base_offset: entries[0].base_offset,
            storage: Storage::Plain(Rc::new(Plain { entries, packed })),
        }
    }

    /// The entries. A packed chunk caches them until [`Chunk::pack`] finds them unused.
    #[inline]
    pub(super) fn entries(&self) -> &[LogEntry] {
        match &self.storage {
            Storage::Plain(plain) => &plain.entries,
            Storage::Packed(packed, cache) => cache.read(packed),
        }
    }

    /// The entries, without caching them.
    pub(super) fn peek(&self) -> Cow<'_, [LogEntry]> {
        match &self.storage {
            Storage::Plain(plain) => Cow::Borrowed(&plain.entries),
            Storage::Packed(packed, _) => Cow::Owned(packed.unpack()),
        }
    }

    /// The entries, as a plain list that no other owner shares. The first entry must stay in it.
    #[inline]
    pub(super) fn entries_mut(&mut self) -> &mut Vec<LogEntry> {
        if let Storage::Packed(packed, _) = &self.storage {
            *self = Self::new(packed.unpack());
        }
        let Storage::Plain(plain) = &mut self.storage else {
            unreachable!("the chunk was just unpacked");
        };
        let plain = Rc::make_mut(plain);
        plain.packed.take();
        &mut plain.entries
    }

    pub(super) fn record_count(&self) -> u64 {
        match &self.storage {
            Storage::Plain(plain) => plain.entries.iter().map(|entry| u64::from(entry.batch.len())).sum(),
            Storage::Packed(packed, _) => packed.record_count,
        }
    }

    /// Saves memory by converting plain entries to their compact form. A chunk that is packed already drops its cache
    /// of unpacked entries instead, unless that was read recently.
    pub(super) fn pack(&mut self) {
        match &mut self.storage {
            Storage::Plain(plain) => {
                // Replicas and snapshots share the plain entries, so the first one packs them for all.
                let packed = plain
                    .packed
                    .get_or_init(|| Rc::new(PackedEntries::pack(&plain.entries)));
                self.storage = Storage::Packed(Rc::clone(packed), Cache::default());
            }
            Storage::Packed(_, cache) => match cache.calls_left.get_mut() {
                0 => _ = cache.entries.take(),
                left => *left -= 1,
            },
        }
    }

    /// Whether both chunks are plain, and are separate lists of the same batches.
    pub(super) fn is_copy_of(&self, other: &Self) -> bool {
        let (Storage::Plain(ours), Storage::Plain(theirs)) = (&self.storage, &other.storage) else {
            return false;
        };
        let identity = |entry: &LogEntry| (entry.base_offset, entry.leader_epoch, Rc::as_ptr(&entry.batch));
        !Rc::ptr_eq(ours, theirs)
            && ours
                .entries
                .iter()
                .map(identity)
                .eq(theirs.entries.iter().map(identity))
    }

    #[cfg(test)]
    pub(super) fn is_shared_with(&self, other: &Self) -> bool {
        match (&self.storage, &other.storage) {
            (Storage::Plain(ours), Storage::Plain(theirs)) => Rc::ptr_eq(ours, theirs),
            (Storage::Packed(ours, _), Storage::Packed(theirs, _)) => Rc::ptr_eq(ours, theirs),
            _ => false,
        }
    }
}
