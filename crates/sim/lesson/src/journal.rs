//! The journal of a run with real clients: its scenario, and each input with its moment. It replays to the same trace.
//!
//! A journal has the keys of the records, but neither their values nor their headers. The file begins with
//! [`JournalHeader::MAGIC`]. Frames follow, each a length of four bytes (little-endian) and that many bytes of
//! [postcard](https://postcard.jamesmunns.com): first the header, then the entries.

use crate::Scenario;
use partitura_engine::base::Micros;
use partitura_engine::setup::{
    ScopedSetting, Setting, apply_all, check_command, check_nodes, parse_action_for, validate,
};
use partitura_engine::sim::{Command, World};
use partitura_engine::wire::ExternalInput;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The header of a journal: the scenario and settings that a run with real clients starts from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalHeader {
    /// The version of Partitura that wrote the journal.
    pub version: String,
    /// The text of the scenario's file.
    pub scenario: String,
    /// Names and values of the settings that differ from the file.
    pub settings: Vec<(String, String)>,
    /// The wall-clock time at which the run started, in ms since 1970.
    pub start_ms: i64,
}

impl JournalHeader {
    /// The first bytes of a journal.
    pub const MAGIC: &[u8] = b"partitura journal 1\n";

    /// A header of this version of Partitura.
    pub fn new(scenario: String, settings: Vec<(String, String)>, start_ms: i64) -> Self {
        Self {
            version: env!("CARGO_PKG_VERSION").to_owned(),
            scenario,
            settings,
            start_ms,
        }
    }

    /// The scenario with the changed settings, open for real clients.
    ///
    /// # Errors
    /// The first mistake in the scenario or in a setting.
    pub fn to_scenario(&self) -> Result<Scenario, String> {
        let mut scenario = Scenario::parse(&self.scenario)
            .map_err(|errors| errors.iter().next().map_or_default(ToString::to_string))?;
        let named = |(name, value): &(String, String)| Ok((ScopedSetting::named(name)?, value.clone()));
        let settings = self.settings.iter().map(named).collect::<Result<Vec<_>, String>>()?;
        let setup = &mut scenario.setup;
        // The tests of real clients should not wait for a simulated JVM, unless they ask for it.
        if Setting::BROKER_STARTUP_MS.read(setup) == Setting::BROKER_STARTUP_MS.default() {
            setup.broker.startup_us = 0;
        }
        apply_all(&settings, setup)?;
        settings
            .iter()
            .try_for_each(|(setting, _)| setting.check_effect(setup))?;
        validate(setup).map_err(|problem| problem.message)?;
        for (_, command) in &setup.commands {
            check_nodes(command, setup).map_err(|problem| problem.message)?;
        }
        setup.serves_clients = true;
        setup.start_ms = self.start_ms;
        Ok(scenario)
    }

    /// Encodes the start of a journal: the magic bytes and this header's frame.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut bytes = Self::MAGIC.to_vec();
        write_frame(self, &mut bytes);
        bytes
    }
}

/// An input of the run. It comes after everything else in its microsecond.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct JournalEntry {
    /// The input's virtual time.
    pub at_us: Micros,
    pub input: JournalInput,
}

/// An input from outside the simulation, as a journal stores it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub enum JournalInput {
    /// An input from a real client.
    Client(ExternalInput),
    /// An action, in the text syntax of scenario files.
    Action(String),
    /// The clients are done, so the rest of the script is left out.
    End,
    /// The digest of the trace at that moment. A replay must reproduce it.
    Digest(u64),
}

impl JournalEntry {
    /// Appends the entry to `bytes` as one frame.
    pub fn write(&self, bytes: &mut Vec<u8>) {
        write_frame(self, bytes);
    }

    /// Advances the world to the entry's time, and applies the input.
    ///
    /// # Errors
    /// If the run cannot take the action, or if the digests differ. The input is not applied then.
    pub fn apply(&self, world: &mut World) -> Result<(), String> {
        world.run_until(self.at_us);
        match &self.input {
            JournalInput::Client(input) => world.inject(input),
            JournalInput::Action(text) => world.command(&read_action(text, world)?),
            // The clients are done, so the rest of the script is left out.
            JournalInput::End => world.command(&Command::HoldScript),
            JournalInput::Digest(digest) if *digest == world.trace().digest() => {}
            JournalInput::Digest(digest) => {
                return Err(format!(
                    "at {} s the replay has the digest {:016x}, and the journal {digest:016x}: another build of \
                     Partitura has written it",
                    self.at_us / 1_000_000,
                    world.trace().digest()
                ));
            }
        }
        Ok(())
    }
}

/// Parses an action and validates it against a running world.
///
/// # Errors
/// If the text is invalid, or names a node that the run does not have.
pub fn read_action(text: &str, world: &World) -> Result<Command, String> {
    let setup = world.setup();
    let command = parse_action_for(text, &setup.broker_ids, setup.brokers)?;
    let checked = check_command(&command).and_then(|()| check_nodes(&command, setup));
    checked.map(|()| command).map_err(|problem| problem.message)
}

fn write_frame(value: &impl Serialize, bytes: &mut Vec<u8>) {
    let frame = postcard::to_vec(value).expect("invariant a-journal-has-only-plain-data");
    bytes.extend((frame.len() as u32).to_le_bytes());
    bytes.extend(frame);
}

/// Reads a journal that arrives in pieces of any size.
#[derive(Debug, Default)]
pub struct JournalReader {
    unread: Vec<u8>,
    /// The byte offset in the journal at which `unread` starts.
    position: u64,
    header: Option<JournalHeader>,
}

impl JournalReader {
    /// Consumes the next bytes, and returns the entries that are now complete.
    ///
    /// # Errors
    /// If the bytes are not a journal of this version. For a damaged frame, the message names its byte offset.
    pub fn read(&mut self, bytes: &[u8]) -> Result<Vec<JournalEntry>, String> {
        self.unread.extend_from_slice(bytes);
        let mut entries = Vec::new();
        let mut read = 0;
        if self.header.is_none() {
            let magic = JournalHeader::MAGIC;
            // The magic bytes may not have arrived completely, so compare only those that have.
            if !magic.starts_with(&self.unread[..self.unread.len().min(magic.len())]) {
                return Err("it is no journal of partitura serve".to_owned());
            }
            read = magic.len();
            let Some(header) = self.frame(&mut read)? else {
                return Ok(entries);
            };
            self.header = Some(header);
        }
        while let Some(entry) = self.frame(&mut read)? {
            entries.push(entry);
        }
        self.unread.drain(..read);
        self.position += read as u64;
        Ok(entries)
    }

    /// Decodes the frame at `from`, and advances `from` to its end. Returns `None` if the frame is incomplete.
    fn frame<T: DeserializeOwned>(&self, from: &mut usize) -> Result<Option<T>, String> {
        let framed = self.unread.get(*from..).and_then(<[u8]>::split_first_chunk);
        let Some(frame) = framed.and_then(|(length, rest)| rest.get(..u32::from_le_bytes(*length) as usize)) else {
            return Ok(None);
        };
        let position = self.position + *from as u64;
        *from += size_of::<u32>() + frame.len();
        let damaged = |_| format!("the journal is damaged at byte {position}, or is of another version of Partitura");
        postcard::from_bytes(frame).map(Some).map_err(damaged)
    }

    /// The header, once it has arrived.
    pub fn header(&self) -> Option<&JournalHeader> {
        self.header.as_ref()
    }

    /// The number of bytes received so far.
    pub fn bytes(&self) -> u64 {
        self.position + self.unread.len() as u64
    }

    /// Whether the bytes so far end with a whole frame.
    pub fn is_between_frames(&self) -> bool {
        self.header.is_some() && self.unread.is_empty()
    }
}

/// Replays a journal without a picture, piece by piece.
#[derive(Debug, Default)]
pub struct Replay {
    reader: JournalReader,
    world: Option<World>,
}

impl Replay {
    /// Plays the entries in the next bytes.
    ///
    /// # Errors
    /// Those of [`JournalReader::read`], [`JournalHeader::to_scenario`] and [`JournalEntry::apply`].
    pub fn play(&mut self, bytes: &[u8]) -> Result<(), String> {
        let entries = self.reader.read(bytes)?;
        let Some(header) = self.reader.header() else {
            return Ok(());
        };
        let world = match &mut self.world {
            Some(world) => world,
            None => self.world.insert(World::new(&header.to_scenario()?.setup)),
        };
        entries.iter().try_for_each(|entry| entry.apply(world))
    }

    /// Returns the world after the last entry.
    ///
    /// # Errors
    /// If the journal ends inside a frame.
    pub fn finish(self) -> Result<World, String> {
        match self.world {
            Some(world) if self.reader.is_between_frames() => Ok(world),
            _ => Err(format!("the journal is cut off after byte {}", self.reader.position)),
        }
    }
}
