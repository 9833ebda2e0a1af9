//! The page: what a person sees and touches. The run is in `partitura-run`, and the layout of its pictures in
//! `partitura-scene`.

// This is a program, so `pub` means: for the other modules.
#![allow(unreachable_pub)]

mod app;
mod board;
mod browser;
mod challenge;
mod compare;
mod components;
mod console;
mod context;
mod dialogs;
mod handbook;
mod interview;
mod lesson;
mod live;
mod panel;
mod practice;
mod search;
mod site;
mod slides;
mod start;
mod timeline;
mod views;
mod worker;

fn main() {
    app::mount();
}
