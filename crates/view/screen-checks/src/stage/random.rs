//! A teacher who presses buttons, controls and menu entries at random, in the free mode or after a step of a lesson.

use super::Session;
use partitura_engine::base::{Micros, Random};
use partitura_engine::observe::ClusterView;
use partitura_engine::setup::Setting;
use partitura_invariants::Coverage;
use partitura_lesson::{BUILT_IN, Scenario, link_to_current};
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use partitura_run::controls::stage::{Fix, StageTab};
use partitura_run::plan::free_mode::{FREE_MODE, LOADED_CLUSTER};
use partitura_run::plan::live_change::live_commands;
use partitura_scene::menu::{MenuAction, menu_of, more};
use partitura_scene::stage::{Control, Widget, controls};
use partitura_scene::target::Target;

const PRESSES: usize = 8;
/// One in this many sessions ends by checking all rows of *Compare the fixes*, which takes seconds.
const ALL_FIXES_EVERY: u64 = 20;
/// The times between two presses: from an impatient one to one that waits for a failover.
const GAPS_US: [Micros; 6] = [0, 200_000, 1_000_000, 2_000_000, 6_000_000, 15_000_000];
/// The moment at which the free mode opens.
const READY_US: Micros = 4_000_000;

/// Plays the session of a seed. Returns what was checked, or the first false value with its link.
pub fn play(seed: u64) -> Result<Coverage, String> {
    let mut random = Random::named(seed, "stage");
    let mut of_controls = Random::named(seed, "controls");
    let mut of_rows = Random::named(seed, "rows");
    // Every second session has the run of a tab, and uses mostly that tab's controls.
    let own_tab = StageTab::ALL.get(Random::named(seed, "tab").below(8) as usize).copied();
    let mut session = open(&mut random, own_tab)?;
    for _ in 0..PRESSES {
        let run = session.playback.run();
        let mut intents = buttons(run);
        if intents.is_empty() || random.below(3) == 0 {
            intents = menu_entries(run, &session.shown().view);
        }
        session.press(pick(&mut random, &intents).clone())?;
        // Between the buttons come up to three controls, which have a generator of their own.
        for _ in 0..of_controls.below(4) {
            session.watch(*pick(&mut of_controls, &GAPS_US))?;
            let any_tab = *pick(&mut of_controls, &StageTab::ALL);
            let tab = own_tab.filter(|_| of_controls.below(4) > 0).unwrap_or(any_tab);
            session.playback.execute(Intent::OpenTab(tab));
            let all = controls(&session.playback, &session.shown());
            if !all.is_empty()
                && let Some(intent) = operate(pick(&mut of_controls, &all), &mut of_controls)
            {
                match intent {
                    Intent::CompareFixes(_) => session.compare_fixes(&[*pick(&mut of_rows, &Fix::ALL)])?,
                    _ => session.press(intent)?,
                }
            }
        }
        session.watch(*pick(&mut random, &GAPS_US))?;
    }
    if seed.is_multiple_of(ALL_FIXES_EVERY) {
        session.compare_fixes(&Fix::ALL)?;
    }
    session.check_link()?;
    session.watch_until_result()?;
    Ok(session.coverage)
}

fn pick<'a, T>(random: &mut Random, all: &'a [T]) -> &'a T {
    &all[random.below(all.len() as u32) as usize]
}

fn open(random: &mut Random, tab: Option<StageTab>) -> Result<Session, String> {
    let (id, _) = pick(random, &BUILT_IN);
    if let Some(tab) = tab {
        return Session::open(&format!("v1;scenario={}", tab.scenario_id()), READY_US);
    }
    let lesson = Scenario::built_in(id).expect("invariant scenario-is-valid");
    if lesson.steps.is_empty() || random.below(2) == 0 {
        return Session::open([FREE_MODE, LOADED_CLUSTER][id.len() % 2], READY_US);
    }
    let step = random.below(lesson.steps.len() as u32) as usize;
    let link = format!("{};step={}", link_to_current(id), step + 1);
    Session::open(&link, lesson.steps[step].until_us())
}

fn buttons(run: &Run) -> Vec<Intent> {
    let offered = Preset::ALL.into_iter().filter(|preset| preset.is_offered(run));
    offered.map(Intent::Try).collect()
}

/// Returns the intent of a random use of a control; `None` if that does not act on the run.
fn operate(control: &Control, random: &mut Random) -> Option<Intent> {
    const NAMES: [&str; 6] = ["clicks", "nike-lebron", "P1", "a,b:c=d", "pill", "Zoë 7"];
    match control.widget.clone() {
        Widget::Button(intent) | Widget::Switch { toggle: intent, .. } => intent,
        Widget::Choice(options) => Some(pick(random, &options).2.clone()),
        Widget::Stepper { less, more, set, .. } => match set.filter(|_| random.below(2) == 0) {
            Some(set) => Some(set(format!("{} ms", random.below(8_000)))),
            None => {
                // Quick presses are one change.
                let steps = pick(random, &[less, more]).clone();
                let presses = *pick(random, &[1, 1, 1, 4]);
                steps.into_iter().take(presses).next_back().map(|(_, intent)| intent)
            }
        },
        Widget::Slider { max, set, .. } => Some(set(random.below(max + 1))),
        Widget::Name { set, .. } => Some(set((*pick(random, &NAMES)).to_owned())),
        Widget::Menu(_) | Widget::Link(_) => None,
    }
}

/// Returns the enabled entries that act on the run, from the context menus of the views *Flow* and *Brokers* and their
/// submenus. Of the partitions, controllers and consumers, only the first is used.
fn menu_entries(run: &Run, view: &ClusterView) -> Vec<Intent> {
    let focus = run.focus();
    let mut targets = vec![Target::Group, Target::DeadLetterQueue, Target::Partition(0)];
    targets.extend(view.brokers.iter().map(|broker| Target::Broker(broker.id)));
    targets.extend(view.controllers.first().map(|one| Target::Controller(one.number)));
    targets.extend(view.consumers.first().map(|one| Target::Consumer(one.node.number())));

    let mut menus = Vec::from_iter(targets.into_iter().filter_map(|target| menu_of(target, view, focus)));
    let mut intents = Vec::new();
    while let Some(menu) = menus.pop() {
        for entry in menu.entries.into_iter().filter(|entry| entry.refused.is_none()) {
            match entry.does {
                MenuAction::Act(command) => intents.push(Intent::Act(command)),
                MenuAction::CrashAtWorstMoment(broker) => intents.push(Intent::CrashAtWorstMoment(broker)),
                MenuAction::Set(setting, value) if is_action(run, setting, value) => {
                    intents.push(Intent::Set(setting, value.to_owned()));
                }
                MenuAction::More(submenu) => menus.extend(more(submenu, view, focus)),
                _ => {}
            }
        }
    }
    intents
}

/// Whether setting this value is an action. Otherwise it does nothing, or starts a new run.
fn is_action(run: &Run, setting: &'static Setting, value: &str) -> bool {
    let commands = live_commands(run.focus(), &[(setting, value)]);
    run.now() > 0 && run.value(setting) != value && commands.is_ok_and(|commands| commands.is_some())
}
