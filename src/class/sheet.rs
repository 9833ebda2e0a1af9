//! The table of marks, and below it what each column is about, with its most common wrong answer.

use crate::challenge::watch_design;
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::context::RunContext;
use partitura_exam::{Mark, MarkColumn, MarkSheet, Marking, plan_in, title_of};
use partitura_lesson::practice::PathId;
use yew::prelude::*;

/// Renders a row for each student and a column for each mark. A failed requirement with a replay is a play button.
pub(super) fn view(context: &RunContext, marking: &Marking, hides_names: bool) -> Html {
    let sheet = MarkSheet::new(marking);
    // The columns are grouped by the part of the assignment that they belong to.
    let begins_part = |index: usize| index == 0 || sheet.columns[index - 1].part != sheet.columns[index].part;
    let cell = |row: usize, (index, column): (usize, &MarkColumn)| {
        let mark = &column.marks[row];
        let description = column.cell_text(row);
        let content = match mark {
            // `marks` has the verdicts on the whole design, and `column.index` is the requirement of this column.
            Mark::Failed(marks) if marks.verdicts[column.index].replay.is_some() => {
                let marks = marks.clone();
                let hand_in = marking.submissions[row].clone();
                let id = column.part;
                let requirement = column.index;
                let watch = context.callback(move |context, _| {
                    if let Some(challenge) = hand_in.revision_of(id)
                        && let Some(file) = hand_in.work.design(id)
                        && let Some(replay) = &marks.verdicts[requirement].replay
                    {
                        watch_design(context, plan_in(challenge, file), replay, PathId::Marks);
                    }
                });
                button("", "watch")
                    .label(format!("Play it, {description}"))
                    .on(watch)
                    .text(mark.symbol())
            }
            _ => mark.symbol().into(),
        };
        let class = match mark {
            Mark::Right => "is-right",
            Mark::Wrong(_) | Mark::Failed(_) => "is-wrong",
            Mark::Guess(_) | Mark::Missing | Mark::Waiting => "",
        };
        TableCell::new(content)
            .title(description)
            .class(class)
            .class(begins_part(index).then_some("begins-part"))
    };

    let columns = || sheet.columns.iter().enumerate();
    let mut head = vec![TableCell::heading("Name")];
    head.extend(
        sheet
            .total_titles()
            .map(|title| TableCell::heading(title).class("total")),
    );
    head.extend(columns().map(|(index, column)| TableCell::heading(index + 1).title(column.title.clone())));
    head.extend(headings(["Notes"]));
    let rows = sheet.rows.iter().enumerate().map(|(row, student)| {
        let name = TableCell::heading(format!("{}. {}", row + 1, if hides_names { "" } else { &student.name }));
        let marks = columns().map(|column| cell(row, column));
        TableRow::new(
            [name]
                .into_iter()
                .chain(sheet.totals(row).map(TableCell::new))
                .chain(marks)
                .chain([TableCell::new(student.notes.join(" "))]),
        )
    });
    html! {
        <>
            <div class="mark-sheet" role="group" aria-label="Marks" tabindex="0">
                <DataTable {head} rows={rows.collect::<Vec<_>>()} ruled=true test_id="marks" />
            </div>
            for (index, column) in columns() {
                <div class="marks-column">
                    if begins_part(index) { <h2>{ title_of(column.part) }</h2> }
                    <h3>{ format!("{}. {}", index + 1, column.title) }</h3>
                    <p>{ column.summary() }</p>
                </div>
            }
        </>
    }
}
