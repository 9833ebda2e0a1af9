//! The builds that the makers of the tools publish, with their pinned checksums.
//!
//! Each URL names its version, so a new version needs new URLs and new checksums together.

use std::env::consts::{ARCH, OS};

/// A published archive with a tool's executable for one platform.
pub(super) struct ToolArchive<'a> {
    /// The operating system and the architecture, as `std::env::consts` names them.
    pub(super) platform: (&'a str, &'a str),
    pub(super) url: &'a str,
    /// The SHA-256 of the archive, in lowercase hex.
    pub(super) sha256: &'a str,
}

impl ToolArchive<'_> {
    pub(super) fn is_for_this_computer(&self) -> bool {
        self.platform == (OS, ARCH)
    }
}

/// The checksums are from `manifests/trunk.json` in taiki-e/install-action.
pub(super) const TRUNK: &[ToolArchive] = &[
    ToolArchive {
        platform: ("linux", "x86_64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.21.14/trunk-x86_64-unknown-linux-musl.tar.gz",
        sha256: "a67f4054b249fe9acc5fabc25de1aebf19783aca3ad6ff64bf34d7da44d0ea20",
    },
    ToolArchive {
        platform: ("linux", "aarch64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.21.14/trunk-aarch64-unknown-linux-musl.tar.gz",
        sha256: "e8e2a2bb423ce6702ab9f4f02f8c9ae99d790f0301f7634e986b2dd8706019cc",
    },
    ToolArchive {
        platform: ("macos", "x86_64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.21.14/trunk-x86_64-apple-darwin.tar.gz",
        sha256: "f1ba0e3bbe24e0ae219c6d22c33e24e2825c1608dd27c2556e323495110f1a95",
    },
    ToolArchive {
        platform: ("macos", "aarch64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.21.14/trunk-aarch64-apple-darwin.tar.gz",
        sha256: "764e299dd50d89442a4e96a236349f57961984b701e74d3dbdb39cd1c9f5101e",
    },
    ToolArchive {
        platform: ("windows", "x86_64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.21.14/trunk-x86_64-pc-windows-msvc.zip",
        sha256: "cd6ac15b9daff0365e5695036791ef2ce3c63f61c014f5a8c532363266e4569c",
    },
];

/// The checksums are from other public projects that pin these archives. At least two of them agree on each.
pub(super) const WASM_BINDGEN: &[ToolArchive] = &[
    ToolArchive {
        platform: ("linux", "x86_64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.128/wasm-bindgen-0.2.128-x86_64-unknown-linux-musl.tar.gz",
        sha256: "b51f0208fdff83515a787bd8ab9ac5865ed84dabb66d0c709957bb59793c645f",
    },
    ToolArchive {
        platform: ("linux", "aarch64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.128/wasm-bindgen-0.2.128-aarch64-unknown-linux-musl.tar.gz",
        sha256: "079731dd1bc7798c1efa4f08fcc45130827cbcc9ff60a0b4c6047d64fc6fd25c",
    },
    ToolArchive {
        platform: ("macos", "x86_64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.128/wasm-bindgen-0.2.128-x86_64-apple-darwin.tar.gz",
        sha256: "59d9af11d0a61b8019898d555de31153c3a50e7f1797e9849fb38589d16add43",
    },
    ToolArchive {
        platform: ("macos", "aarch64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.128/wasm-bindgen-0.2.128-aarch64-apple-darwin.tar.gz",
        sha256: "67ba17f260977725c0b541b516dbb5153538140f079a900329fb6077661b47ab",
    },
    ToolArchive {
        platform: ("windows", "x86_64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.128/wasm-bindgen-0.2.128-x86_64-pc-windows-msvc.tar.gz",
        sha256: "8fd8e2165da16b21ee3f5efd19e7f97d8d27cb7832f54edaef4b18e830283ec0",
    },
];
