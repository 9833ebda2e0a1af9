//! A design as a file: `[settings]`, `[[topic]]` and `[[group]]`, as in a scenario, on top of its challenge.

use super::Challenge;
use crate::file::doubts::UncertainSettings;
use crate::file::parse::read_setup;
use crate::file::reader::read_file;
use crate::file::settings::{locate_problem, named, report_problems};
use crate::file::upgrade::read_upgraded;
use crate::file::write::insert;
use crate::{Scenario, ScenarioErrors};
use partitura_engine::setup::decimal::shorten;
use partitura_engine::setup::{Scope, Setting, Setup, SetupProblem};
use toml_edit::{ArrayOfTables, DocumentMut, Item, Table, value};

/// The version of the format. A file without one has version 1.
const FORMAT: u32 = 1;

/// Returns the id of the challenge that a design file is written for, or `None` if `text` is not a design file.
#[must_use]
pub fn challenge_of_design(text: &str) -> Option<String> {
    let id = read_file(text, "a design", |root, errors| {
        root.read("challenge", errors, |id| id.line().map(str::to_owned))
    });
    id.ok()
}

impl Scenario {
    /// Reads the file of a design for this challenge.
    ///
    /// # Errors
    ///
    /// Returns all mistakes with their locations. Changing a setting that the challenge fixes is a mistake.
    pub fn read_design(&self, text: &str) -> Result<Setup, ScenarioErrors> {
        read_upgraded(text, "a design", |mut root, left_out, errors| {
            // A file of another format is refused before the rest is read, because its rules may differ.
            root.read_if_there("format", errors, |format| match format.integer(1..=u64::MAX)? {
                known if known <= FORMAT.into() => Ok(()),
                _ => Err(format.error("this design is from a newer Partitura, so update this one")),
            })?;
            // A design is marked, so it must not lose a setting.
            for notice in left_out {
                errors.add(Box::new(notice));
            }
            root.only(&["format", "challenge", "settings", "topic", "group"], errors);
            let id = root.read("challenge", errors, |id| match id.line()? {
                own if own == self.id => Ok(()),
                other => Err(id.error(format!("this design is for {}, not for {}", shorten(other), self.id))),
            });
            id?;
            let mut setup = self.setup.clone();
            // The settings whose value is unknown after a mistake in the file.
            let mut doubts = UncertainSettings::default();
            let values = read_setup(&mut root, &mut setup, &mut doubts, errors);
            // Report the settings that the challenge fixes. `read_setup` has already reported the unknown ones.
            for value in &values {
                if let Ok(Err(message)) = named(value).map(|scoped| Challenge::check_choice(scoped.setting)) {
                    errors.add(value.name_error(message));
                }
            }
            // The workload and the processing times are always those of the challenge.
            if let Some(challenge) = &self.challenge {
                challenge.impose(&mut setup);
            }
            let locate = |problem: &SetupProblem| locate_problem(&root, &values, problem);
            report_problems(&setup, &mut doubts, errors, locate);
            Ok(setup)
        })
    }

    /// Writes a design for this challenge, so that [`Scenario::read_design`] reads it again.
    #[must_use]
    pub fn write_design(&self, design: &Setup) -> String {
        // The tables `[[topic]]` and `[[group]]` stand for the names, and for the lists `more.topics` and
        // `more.groups`.
        let is_listed = |setting: &Setting| setting.is_name() || setting.name.starts_with("more.");
        let chosen = |scope| {
            let all = Setting::all().filter(move |setting| setting.scope() == scope);
            all.filter(move |setting| Challenge::lets_choose(setting) && !is_listed(setting))
        };
        let mut file = DocumentMut::new();
        file["format"] = value(i64::from(FORMAT));
        file["challenge"] = value(&self.id);
        let mut settings = Table::new();
        for setting in chosen(Scope::Run).filter(|setting| setting.read(design) != setting.read(&self.setup)) {
            insert(&mut settings, setting, &setting.read(design));
        }
        // Clear the lists of the challenge's starting design, because they may be longer than those of this design.
        for setting in Setting::all().filter(|setting| setting.name.starts_with("more.")) {
            if !setting.read(&self.setup).is_empty() {
                insert(&mut settings, setting, "");
            }
        }
        // An implicit table is left out of the file if it is empty.
        settings.set_implicit(true);
        file["settings"] = Item::Table(settings);

        for scope in [Scope::Topic, Scope::Group] {
            let mut tables = ArrayOfTables::new();
            for (index, name) in design.names(scope).into_iter().enumerate() {
                let mut table = Table::from_iter([("name", name)]);
                for setting in chosen(scope) {
                    // Write only what differs from the value that reading the file would start from. The first topic or
                    // group starts as that of the challenge, and a further one has the inherited or the default value.
                    let usual = match index {
                        0 => setting.read_of(Some(0), &self.setup),
                        _ if setting.is_inherited() => setting.read(&self.setup),
                        _ => setting.default(),
                    };
                    let own = setting.read_of(Some(index), design);
                    if own != usual {
                        insert(&mut table, setting, &own);
                    }
                }
                tables.push(table);
            }
            file[scope.name()] = Item::ArrayOfTables(tables);
        }
        file.to_string()
    }
}
