# Template for jpackage. No installation scripts, because triggers of the desktop find menu entry, icons and links.
Name:           reseat
Version:        APPLICATION_VERSION
Release:        APPLICATION_RELEASE
Summary:        Reload Vault and OpenBao plugins, and know whether it took effect
License:        Apache-2.0
# licenses of the libraries: /usr/lib/reseat/legal/NOTICES.txt

# by library name, which is the same on every distribution
Requires:       libgtk-3.so.0()(64bit)
Requires:       libXtst.so.6()(64bit)
Requires:       libpango-1.0.so.0()(64bit)
Requires:       libpangocairo-1.0.so.0()(64bit)
Requires:       libpangoft2-1.0.so.0()(64bit)
Requires:       libfreetype.so.6()(64bit)
Requires:       libfontconfig.so.1()(64bit)
Recommends:     libGL.so.1()(64bit)
Recommends:     libXxf86vm.so.1()(64bit)
Recommends:     libsecret-1.so.0()(64bit)

# other packages can't depend on the libraries inside
AutoReqProv:    no
%global debug_package %{nil}
%global __os_install_post %{nil}
%global _build_id_links none
%global _binary_payload w12.zstdio
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
%global _buildhost localhost

%description
Shows which mounts run an older plugin than the catalog names, shows what a
reload will hit before anything is sent, sends each request once, reads every
node itself, and says one of nine words at the end.

A desktop program with its own Java runtime. It changes nothing on a server
unless it is told to.

%install
cp -a %{_sourcedir}/usr %{buildroot}/

%files
/usr/bin/reseat
/usr/lib/reseat
/usr/share/applications/dev.reseat.Reseat.desktop
/usr/share/metainfo/dev.reseat.Reseat.metainfo.xml
/usr/share/icons/hicolor/*/apps/dev.reseat.Reseat.*
/usr/share/bash-completion/completions/reseat
/usr/share/zsh/site-functions/_reseat
%doc /usr/share/man/man1/reseat*.1.gz
%doc /usr/share/doc/reseat
