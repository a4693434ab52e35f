//! `apk`, `apt`, `apt-get`, `dnf` and `yum`. They do nothing and succeed, so that a script which
//! first installs its tools goes on.

use crate::runtime::Host;
use tsunagu_i18n::localized;
use tsunagu_shell::{Call, STDERR};

pub(super) fn run(host: &Host<'_>, call: &mut Call<'_>) {
    let name = call.name;
    let note = localized!(
        "[{name} は何もインストールしない。curl などのシミュレート対象のプログラムは最初から使える。]\n",
        "[{name} installs nothing. The simulated programs, such as curl, are already there.]\n"
    );
    call.write(STDERR, note.get(host.runtime.lang));
}
