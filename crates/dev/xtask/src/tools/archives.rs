//! The builds that the makers of the tools publish, with their pinned checksums.
//!
//! Each URL names its version, so a new version needs new URLs and new checksums together. The checksums are from
//! `manifests/` in taiki-e/install-action.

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

pub(super) const TRUNK: &[ToolArchive] = &[
    ToolArchive {
        platform: ("linux", "x86_64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.22.3/trunk-x86_64-unknown-linux-musl.tar.gz",
        sha256: "8c2ace46d7aac385096fee7e6905047a6b449b7917031f2b91e9a1caf437b827",
    },
    ToolArchive {
        platform: ("linux", "aarch64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.22.3/trunk-aarch64-unknown-linux-musl.tar.gz",
        sha256: "019e6cf750622bdf6c3e56da1d0913ac63cf0a303a532aa46ad9d61c1b9252a0",
    },
    ToolArchive {
        platform: ("macos", "x86_64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.22.3/trunk-x86_64-apple-darwin.tar.gz",
        sha256: "0865976d89c349a3ee7bb87f4f4310dd86f7f86c106f513ba30718b5346e2576",
    },
    ToolArchive {
        platform: ("macos", "aarch64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.22.3/trunk-aarch64-apple-darwin.tar.gz",
        sha256: "776623d7dc86ee370eac8314d5ff1a09a63386cedd19005f768be20df34330b6",
    },
    ToolArchive {
        platform: ("windows", "x86_64"),
        url: "https://github.com/trunk-rs/trunk/releases/download/v0.22.3/trunk-x86_64-pc-windows-msvc.zip",
        sha256: "6ad38793f25fc47ca1c7c9722a944b0708a9faaa2207b1e51dc37d31476545ac",
    },
];

pub(super) const WASM_BINDGEN: &[ToolArchive] = &[
    ToolArchive {
        platform: ("linux", "x86_64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.132/wasm-bindgen-0.2.132-x86_64-unknown-linux-musl.tar.gz",
        sha256: "b541dbefbab6f8aa68dd86bc0f52a3877bd5ef042bc851639616536ead9bc630",
    },
    ToolArchive {
        platform: ("linux", "aarch64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.132/wasm-bindgen-0.2.132-aarch64-unknown-linux-gnu.tar.gz",
        sha256: "3cd5cea0fe583f0eb83a65727bbb5b996c080f97b618855c0635dee43686a7d6",
    },
    ToolArchive {
        platform: ("macos", "x86_64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.132/wasm-bindgen-0.2.132-x86_64-apple-darwin.tar.gz",
        sha256: "33a0e720fe634227bb59deda081c22b9526007bd706e6af73547c16be77c78ff",
    },
    ToolArchive {
        platform: ("macos", "aarch64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.132/wasm-bindgen-0.2.132-aarch64-apple-darwin.tar.gz",
        sha256: "b269bd7c7f44fb375227c587962e97dc45a5fdded31947d316ec0920c3ac5bdc",
    },
    ToolArchive {
        platform: ("windows", "x86_64"),
        url: "https://github.com/wasm-bindgen/wasm-bindgen/releases/download/0.2.132/wasm-bindgen-0.2.132-x86_64-pc-windows-msvc.tar.gz",
        sha256: "f3d052c0278859568b04c5e7a23594b8eae7a2f009c7ac5a33299e447ac938b5",
    },
];

pub(super) const CARGO_DENY: &[ToolArchive] = &[
    ToolArchive {
        platform: ("linux", "x86_64"),
        url: "https://github.com/EmbarkStudios/cargo-deny/releases/download/0.22.3/cargo-deny-0.22.3-x86_64-unknown-linux-musl.tar.gz",
        sha256: "f035cdae94653ba549241b4ef9e442b35649e9f7f5c1ee462381571763a9ff8c",
    },
    ToolArchive {
        platform: ("linux", "aarch64"),
        url: "https://github.com/EmbarkStudios/cargo-deny/releases/download/0.22.3/cargo-deny-0.22.3-aarch64-unknown-linux-musl.tar.gz",
        sha256: "7058ed596d0c395c793f8b9da2a5f9c1701bcf80988bead0e3774b30fc15b68d",
    },
    ToolArchive {
        platform: ("macos", "aarch64"),
        url: "https://github.com/EmbarkStudios/cargo-deny/releases/download/0.22.3/cargo-deny-0.22.3-aarch64-apple-darwin.tar.gz",
        sha256: "be9bf38764d7b87998a27cd1897e507161bd6ac18fca12609cb292b6853ba4c9",
    },
    ToolArchive {
        platform: ("windows", "x86_64"),
        url: "https://github.com/EmbarkStudios/cargo-deny/releases/download/0.22.3/cargo-deny-0.22.3-x86_64-pc-windows-msvc.tar.gz",
        sha256: "244ce1116e926a0c16dec32fffcaac92f6580c14768c8609c3be6861291d724c",
    },
];
