//! Handles a click on an element of a drawing.

use super::hit_areas::PictureClick;
use super::state::{PictureChoices, ShownDrawings};
use crate::board;
use crate::context::{MenuKind, RunContext};
use crate::panel::events::show_causes_by_id;
use partitura_design_board::PartId;
use partitura_draw::Rect;
use partitura_engine::base::KeyEncoding;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::KeyLoad;
use partitura_run::playback::Playback;
use partitura_run::{RecordName, Side};
use partitura_scene::lesson::tap;
use partitura_scene::target::Target;

/// Handles a click in a picture. On the design board, a click inside a part of the design opens that part's card, which
/// links to the menu of the clicked element. Any other click has its usual effect.
pub(super) fn choose(context: &RunContext, side: Side, choice: PictureClick) {
    // Most of the element must lie inside the part. So a region, which surrounds several parts, belongs to none.
    let element_area = choice.rect.w * choice.rect.h;
    let is_inside = |(_, part): &&(PartId, Rect)| 2.0 * choice.rect.overlap_area(part) > element_area;
    let target = choice.click.target;
    // A right click and a click on a record work as they do outside the board.
    let is_plain = !choice.is_menu && !matches!(target, Some(Target::Record(_)));
    let drawing = context.dispatch::<ShownDrawings>().get().of(side);
    let part = if is_plain
        && let Some(drawing) = drawing
        && board::is_open(&context.read())
    {
        drawing
            .board_bounds
            .iter()
            .find(is_inside)
            .map(|(part, _)| part.clone())
    } else {
        None
    };
    let Some(part) = part else {
        return carry_out(context, side, choice);
    };
    let open_menu = target.map(|_| context.callback(move |context, ()| carry_out(context, side, choice.clone())));
    board::choose_part(context, part, open_menu);
}

/// Carries out the usual effect of a click in a picture: selects the element, opens its menu at the position `at`, or
/// opens the view that it leads to. `is_menu` is true for a right click. A second click on a key, a record or a
/// replica's files deselects it.
fn carry_out(context: &RunContext, side: Side, PictureClick { click, at, is_menu, .. }: PictureClick) {
    let choices = context.dispatch::<PictureChoices>();
    let palette = context.shown(side).palette.clone();
    // A lesson step may be waiting for a tap on this very element.
    let in_lesson = |target| tap::intent(&context.read().playback, target, &palette);
    if !is_menu && let Some(intent) = click.target.and_then(in_lesson) {
        return context.execute(intent);
    }

    // On the stage, a key is chosen for the controls below the picture.
    if let Some(Target::Key(key)) = click.target {
        // In the condition below, the borrow would last until after the change.
        let index = named_index(&context.read().playback, palette.text(key));
        if let Some(index) = index {
            return context.execute(Intent::ChooseKey(index));
        }
    }

    let is_presenting = context.read().layout.is_presenting;
    let menu = |target| context.change(|page| page.layout.menu = Some((MenuKind::Thing(target), at)));
    match (click.target, click.leads) {
        (Some(Target::Key(key)), _) => context.change(|page| {
            let key = Some((palette.text(key).to_owned(), KeyEncoding::Text));
            page.layout.key = if page.layout.key == key { None } else { key };
        }),
        (Some(Target::Record((subject, sequence))), _) => {
            let subject = palette.text(subject).to_owned();
            follow(context, RecordName { subject, sequence });
        }
        (Some(Target::Files(partition, broker)), _) => context.change(|page| {
            let replica = Some((partition, broker));
            page.layout.replica = if page.layout.replica == replica { None } else { replica };
        }),
        (Some(Target::Replicas(partition)), _) => choices.reduce_mut(|own| own.choices.replicas = partition),
        (Some(Target::MorePartitions), _) => choices.reduce_mut(|own| own.choices.page += 1),
        (Some(target), _) if is_menu => menu(target),
        // A slide has no panel to show causes in, and no bar that leads back from another view.
        (Some(Target::Cause(_)) | None, _) if is_presenting => {}
        (Some(Target::Cause(event)), _) => show_causes_by_id(context, event),
        // The element leads to another view.
        (_, Some(destination)) if !is_presenting => context.open_view(destination),
        (Some(target), _) => menu(target),
        (None, _) => {}
    }
}

/// Returns the index of `key` among the named keys of the stage; `None` in any other mode.
fn named_index(playback: &Playback, key: &str) -> Option<usize> {
    let load = KeyLoad::new(playback.run().focus()).filter(|_| playback.mode().is_stage())?;
    load.named.iter().position(|named| named.name == key)
}

/// Handles a click on a record. Shows the content of a record from a real client, and starts or stops following any
/// other record.
fn follow(context: &RunContext, name: RecordName) {
    context.change(|page| {
        if page.open_real_record(&name) {
            return;
        }
        let is_followed = page.layout.record.as_ref() == Some(&name);
        page.layout.record = if is_followed { None } else { Some(name) };
        page.is_touched = true;
    });
}
