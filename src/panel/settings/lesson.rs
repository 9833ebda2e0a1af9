//! The first section of *Settings* while a lesson is loaded: the lesson's variants, and the settings that it changes.

use crate::components::button::button;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Selection;
use partitura_run::controls::intent::Intent;
use partitura_scene::panel::lesson_settings::LessonSettings;
use partitura_scene::panel::result::Trial;
use yew::prelude::*;

/// Renders the lesson's own section: buttons that play its variants, and the settings that it is about. `row` renders
/// one setting. A setting of another topic or group gets a button that shows it.
pub(super) fn section(
    lesson: &LessonSettings,
    row: &dyn Fn(&'static Setting) -> Html,
    on_variant: &Callback<Trial>,
    on_intent: &Callback<Intent>,
) -> Html {
    if lesson.is_empty() {
        return Html::default();
    }
    let variant = |(trial, is_played): &(Trial, bool)| {
        let chosen = trial.clone();
        let is_played = *is_played;
        // A second press would add the variant's actions again.
        let on_press = on_variant.reform(move |_| chosen.clone());
        let on_press = if is_played { Callback::noop() } else { on_press };
        button("quiet", "variant")
            .title(trial.about.clone())
            .pressed(is_played)
            .on(on_press)
            .text(trial.title.clone())
    };
    let elsewhere = |(selection, label): &(Selection, String)| {
        let selection = selection.clone();
        button("quiet", "")
            .on(on_intent.reform(move |_| Intent::Show(selection.clone())))
            .text(format!("Show {label}"))
    };
    html! {
        <div class="setting-group" data-testid="lesson-settings">
            <h3>{ "This lesson" }</h3>
            if !lesson.variants.is_empty() {
                <div class="lesson-buttons" role="group" aria-label="Play it again with">
                    <span>{ "Play it again with" }</span>
                    { for lesson.variants.iter().map(variant) }
                    // A touch screen has no tooltips.
                    if let Some((trial, _)) = lesson.variants.iter().find(|(_, is_played)| *is_played) {
                        <span data-testid="variant-about">{ &trial.about }</span>
                    }
                </div>
            }
            <div>{ for lesson.shown.iter().copied().map(row) }</div>
            if !lesson.elsewhere.is_empty() {
                <div class="lesson-buttons">{ for lesson.elsewhere.iter().map(elsewhere) }</div>
            }
        </div>
    }
}
