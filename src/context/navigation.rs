//! Opens links, lessons and files, and writes the link of the run into the address bar.

use super::{PageState, Problems, RunContext, address, article, files};
use crate::store;
use partitura_lesson::BEFORE_AN_INTERVIEW;
use partitura_lesson::practice::PathId;
use partitura_run::playback::Playback;
use partitura_store::RecentFiles;
use web_sys::Element;
use yew::platform::spawn_local;

impl RunContext {
    /// Opens the link in the address bar, once its lesson is loaded.
    pub fn open_address(&self) {
        self.read().store_tabs();
        let scenario = address::scenario();
        if !address::has_lesson(scenario) {
            // An untouched page does not write the address bar, which must keep its link until the lesson is loaded.
            self.change(|page| page.is_touched = false);
            let context = self.clone();
            return spawn_local(async move {
                match address::load_lesson(scenario).await {
                    true => context.open_address(),
                    false => context.lesson_is_missing(),
                }
            });
        }
        // The app replaces the static article that came with the page, and the URL's path follows the new link.
        article::element().iter().for_each(Element::remove);
        address::follow_with_folder();
        // Remember this URL as opened, so that the page may overwrite it.
        self.take_address();
        if address::is_start() {
            self.change(PageState::open_start);
            // This closes the banner with any earlier problems.
            return self.report(None);
        }
        // On the start page there is no open run to keep if the link cannot be played.
        let opened = address::open(self.read().layout.is_at_start);
        self.change(|page| page.open_link(opened.playback, opened.link_state));
        self.report(opened.problems);
    }

    /// Reports that a lesson could not be loaded. What was open stays, and gets its address back.
    fn lesson_is_missing(&self) {
        let advice = "Check the connection, then choose the lesson again.";
        let mut problems = Problems::beside_the_run("This lesson did not arrive.", vec![advice.to_owned()]);
        if self.read().layout.is_at_start {
            address::replace(&format!("{}{}", self.0.path.borrow(), self.0.fragment.borrow()));
            problems.outcome.clear();
        } else {
            // Accept the failed URL as opened, and mark the page as touched, so that the run's link overwrites it.
            self.take_address();
            self.change(|page| page.is_touched = true);
        }
        self.report(problems);
    }

    /// Opens a built-in lesson, adding a history entry.
    pub fn open_lesson(&self, id: &str) {
        let before_interview = self.read().layout.path == Some(PathId::Interview) && BEFORE_AN_INTERVIEW.contains(&id);
        if !address::go_to(id, before_interview) {
            self.open_address();
        }
    }

    /// Opens the run of a file, or shows what is wrong with the file. `text` is an `Err` if the file could not be read.
    pub fn open_file(&self, name: &str, text: Result<String, String>) {
        let (run, origin) = match files::open(name, text) {
            Ok(opened) => opened,
            Err(problems) => return self.report(problems),
        };
        let is_kept = origin
            .file
            .as_ref()
            .is_some_and(|text| store::try_change(|files: &mut RecentFiles| files.add(name, text)));
        if !is_kept {
            self.say("The browser cannot keep this file, so it is not in the list.");
        }
        let left_out = files::left_out_notice(&origin.scenario);
        // Add a history entry for the file's run. `take_address` allows the page to overwrite its URL.
        address::push_without_link();
        self.take_address();
        self.change(|page| page.open_file(Playback::new(run), origin));
        // Without a notice, this closes the banner with any earlier problems.
        self.report(left_out);
        self.write_address();
    }

    /// Opens a file that was opened before.
    pub fn reopen_file(&self, name: &str) {
        let text = store::read::<RecentFiles>().text(name).map(str::to_owned);
        self.open_file(name, text.ok_or_else(|| "the browser no longer has it".to_owned()));
    }

    /// Writes the link of the current moment into the address bar, unless no run is open, or the address bar has a
    /// link that has not been opened yet.
    pub fn write_address(&self) {
        let is_opened = *self.0.fragment.borrow() == address::fragment();
        if is_opened && !self.read().layout.is_at_start && !address::is_live() {
            self.read().store_tabs();
            address::write(&self.read().link());
            self.take_address();
        }
    }

    /// Opens the current URL if Back or Forward has changed its path. In that case a browser may not report a change of
    /// the fragment.
    pub fn follow_history(&self) {
        if *self.0.path.borrow() != address::path() {
            self.open_address();
        }
    }

    /// Remembers the current URL as the one that the page has opened or written.
    fn take_address(&self) {
        self.0.path.replace(address::path());
        self.0.fragment.replace(address::fragment());
    }
}
