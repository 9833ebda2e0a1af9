//! Less inlining in the production build. The wasm gets longer, but its functions are more alike, so the download is
//! about 35 KB smaller.
//!
//! The hot loops need other limits than the rest, and stable cargo has no flags for single packages. So cargo calls this
//! program in place of rustc.

use crate::rust::WASM;
use std::env;
use std::path::Path;
use std::process::{Command, ExitCode};
use yew::html;

/// Options of LLVM for all packages of the project: `#[inline]` counts no more than any other function, and long loop
/// conditions are not copied.
const FOR_ALL: [&str; 2] = ["inlinehint-threshold=50", "rotation-max-header-size=4"];
/// A function with a larger stack frame is not inlined. With 0, the engine would be a fifth slower.
const FOR_HOT: &str = "inline-max-stacksize=200";
const FOR_OTHERS: &str = "inline-max-stacksize=0";
/// The crates that handle millions of records or keys.
const HOT: [&str; 2] = ["partitura_engine", "partitura_keys"];

/// Makes a cargo command call this program, if its arguments ask for a production build.
pub(crate) fn limit(command: &mut Command, arguments: &[&str]) {
    if let Ok(xtask) = env::current_exe()
        && arguments.contains(&WASM)
        && arguments.contains(&"--release")
    {
        command.env("RUSTC_WORKSPACE_WRAPPER", xtask);
    }
}

/// Runs rustc, if cargo has called this program for that.
pub(crate) fn compile(arguments: &[&str]) -> Option<ExitCode> {
    let (rustc, rest) = arguments.split_first()?;
    if Path::new(rustc).file_stem()? != "rustc" {
        return None;
    }
    let status = Command::new(rustc).args(rest).args(flags(rest)).status();
    let code = status.map_err(|e| eprintln!("{rustc} does not start: {e}."));
    Some(ExitCode::from(
        code.ok().and_then(|status| status.code()).unwrap_or(1) as u8
    ))
}

fn flags(arguments: &[&str]) -> Vec<String> {
    if !arguments.contains(&WASM) {
        return Vec::new();
    }
    let is_hot = arguments
        .windows(2)
        .any(|two| two[0] == "--crate-name" && HOT.contains(&two[1]));
    let options = FOR_ALL.into_iter().chain([if is_hot { FOR_HOT } else { FOR_OTHERS }]);
    options.map(|option| format!("-Cllvm-args=-{option}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_wasm_gets_limits_and_the_engine_has_its_own() {
        let last = |name, target| flags(&["--crate-name", name, "--target", target]).pop();
        assert!(last("partitura_engine", WASM).unwrap().ends_with(FOR_HOT));
        assert!(last("partitura", WASM).unwrap().ends_with(FOR_OTHERS));
        assert_eq!(last("partitura_markup", "x86_64-unknown-linux-gnu"), None);
        assert!(compile(&["test", "page"]).is_none());
    }
}
